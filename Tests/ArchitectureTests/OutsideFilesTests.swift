import TestSupport
import Testing

struct OutsideFilesTests {
  @Test(arguments: [("", true), ("false", true), ("true", false), ("1", false)])
  func `Missing files skip a test, but fail it in CI`(variable: String, isSkipped: Bool) throws {
    let environment = ["LAB_SHARED": SourceFile.repository.path, "CI": variable]
    let missing = OutsideFiles("nothing", environment: environment)
    #expect(missing.skipsTests == isSkipped)
    #expect(throws: OutsideFiles.Missing.self) { try missing.location() }
    #expect(!OutsideFiles("Tests", environment: environment).skipsTests)
  }
}
