import Stories
import TerminalOutput
import TestSupport
import Testing

struct StoredScreenTests {
  @Test(arguments: StudentCase.all.filter(\.hasStoredTrace))
  func `The screen of a stored trace shows the cause`(failure: StudentCase) throws {
    let stored = try StoredTrace(contentsOf: failure.file("trace.gz"))
    try failure.expectScreen(of: stored.replay(failure), stored.experiments)
  }

  @Test(arguments: StudentCase.learners.filter(\.hasStoredTrace))
  func `A Korean screen fits too`(failure: StudentCase) throws {
    let stored = try StoredTrace(contentsOf: failure.file("trace.gz"))
    let story = try failure.story(of: stored.replay(failure), stored.experiments)
    let lines = Language.using(Language.translator(for: "ko")) {
      story.lines(columns: 80).map(\.text)
    }
    #expect(lines.contains { $0.contains("실패") })
    #expect(lines.count <= FailureStory.mostLines && lines.allSatisfy { $0.displayColumns <= 80 })
    #expect(lines.contains { $0.contains("◀") } == (story.picture?.violation.wrongStep != nil))
  }

  @Test func `A long line breaks between words, and a command stays whole`() {
    #expect(
      "\u{1B}[31m가나\u{1B}[0m bc de\n  lab test 1A".folded(toColumns: 7)
        == "\u{1B}[31m가나\u{1B}[0m bc\nde\n  lab test 1A")
    #expect("Now type: lab test 1A".folded(toColumns: 15) == "Now type:\nlab test 1A")
    #expect("reply within 3 s.".folded(toColumns: 15) == "reply within\n3 s.")
  }
}
