import TestSupport
import Testing

struct StoredScreenTests {
  @Test(arguments: StudentCase.all.filter(\.hasStoredTrace))
  func `The screen of a stored trace shows the cause`(failure: StudentCase) throws {
    let stored = try StoredTrace(contentsOf: failure.file("trace.gz"))
    try failure.expectScreen(of: stored.replay(failure), stored.experiments)
  }
}
