import Testing
import Weeks

@Suite("How far a rebuild has read")
struct RebuildProgressTests {
  @Test("a page counts even if the store serves it before an earlier one")
  func anyOrder() {
    var progress = RebuildProgress(inFlight: [100..<102])
    for page in [0..<50, 102..<110] { progress.add(page) }
    #expect(progress.position == 50)
    progress.add(50..<100)
    #expect(progress.position == 110)
  }

  @Test("the first page must be served after the request")
  func firstPage() {
    var progress = RebuildProgress(inFlight: [0..<50])
    progress.add(50..<60)
    #expect(progress.position == 0)
  }
}
