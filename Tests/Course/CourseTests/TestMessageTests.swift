import CourseFolder
import Foundation
import Languages
import StudentCommands
import TestSupport
import Testing
import Weeks

struct TestMessageTests {
  @Test func `A message keeps its values, and one without a template stays as it is`() throws {
    let korean = try TestMessages(.korean)
    #expect(korean.translated("expected a leader within 5 s, but saw none") == "5초 안에 리더가 나타나야 하는데 없었습니다")
    #expect(korean.translated("expected n2 to keep [1, 2], but saw {0}").hasPrefix("n2는 [1, 2]"))
    #expect(korean.translated("KeyError: 7") == "KeyError: 7")
    #expect(try TestMessages(.english).translated("a leader") == "a leader")
  }

  @Test func `Every message in the files of the steps' tests has a Korean translation`() throws {
    let korean = try TestMessages(.korean)
    var messages: Set<String> = []
    for suite in Suites.all.flatMap({ $0.languages.map($0.written) }) {
      let handout = try Handout(suite, .english)
      let functions = try suite.stages.flatMap(handout.steps).compactMap { step -> String? in
        guard case .visibleTest(let name) = step.check else { return nil }
        return name.split { "/:".contains($0) }.last.map { $0 + "(" }
      }
      let texts = try Starter(suite).files.filter { $0.name.hasPrefix(suite.language.layout.testFolder) }
        .map { String(decoding: $0.contents, as: UTF8.self) }
      for text in texts where functions.contains(where: text.contains) {
        let code = text.replacing(/(?s)""".*?"""/, with: "").replacing(/@(Test|Suite)\(.*/, with: "")
          .replacing(#"\""#, with: "'").replacing(/\\\((?:[^()]|\([^()]*\))*\)|\{[^{}"\n]+\}/, with: "7")
        messages.formUnion(code.matches(of: /"([^"\n]*)"/).map { String($0.1) })
      }
    }
    // The provided services answer "q1 of n1".
    messages = messages.filter { $0.contains(" ") && !$0.contains(/^\w+ of n\d$/) }
    #expect(messages.count > 80)
    #expect(messages.filter { korean.translated($0) == $0 } == [])
  }
}
