import Checkers
import Testing
import Week4

@Suite("The instances' versions after an upgrade")
struct InstanceVersionsTests {
  /// The id of the requirement that acknowledging version 2 breaks, if n2 and n3 run it and n4 has reported these versions.
  private func broken(_ reported: [Int]) -> String? {
    var versions = InstanceVersions()
    versions.record(2, of: 2)
    versions.record(2, of: 3)
    for version in reported { versions.record(version, of: 4) }
    do { try versions.requireAll(toRun: 2) } catch { return error.requirement.id }
    return nil
  }

  @Test("every instance must have started exactly the requested version")
  func exactVersion() {
    #expect(broken([1, 0, 2]) == nil)
    #expect(broken([1, 0]) == "acknowledged-upgrade-complete")
    #expect(broken([1, 0, 3]) == "acknowledged-upgrade-complete")
  }
}
