import TestSupport
import Testing

struct OutsideFilesTests {
  @Test(arguments: [
    ([:], true), (["CI": "true"], true), (["LAB_SHARED": ""], true), (["LAB_SHARED": "/tmp"], false),
  ])
  func `Missing files skip a test, but fail it where they are promised`(
    environment: [String: String], isSkipped: Bool
  ) {
    let missing = OutsideFiles("no such files", environment: environment)
    #expect(missing.skipsTests == isSkipped)
    #expect(throws: OutsideFiles.Missing.self) { try missing.location() }
  }

  @Test func `Files that exist are found`() throws {
    let files = OutsideFiles("Tests", environment: ["LAB_SHARED": SourceFile.repository.path])
    #expect(try !files.skipsTests && files.location().path == SourceFile.repository.path + "/Tests")
  }
}
