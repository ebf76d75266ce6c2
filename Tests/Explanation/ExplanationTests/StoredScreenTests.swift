import TestSupport
import Testing

struct StoredScreenTests {
  @Test(arguments: StudentCase.all.filter(\.hasStoredTrace))
  func `The screen of a stored trace shows the cause`(failure: StudentCase) throws {
    try failure.expectScreen(of: StoredTrace(contentsOf: failure.file("trace.gz")).replay(failure))
  }
}
