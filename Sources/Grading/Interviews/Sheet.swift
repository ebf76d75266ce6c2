import HTMLPages
import Localization
import Runner
import TerminalOutput

/// One student's interview as HTML, in the language that is selected.
package struct Sheet: Codable {
  /// The most that a question earns.
  static let pointsPerQuestion: Int = 2

  /// Without answers.
  package let student: String
  /// With answers and a rubric.
  package let examiner: String

  /// - Parameter heading: Names the student and the assignment.
  package init(_ questions: [Question], heading: String) {
    func article(_ introduction: Text, _ answer: (Question) -> String) -> String {
      let sections = questions.enumerated().map { index, question in
        """
        <section>
        <h2>\(index + 1). \(PageText.markup(question.title))</h2>
        <p>\(PageText.prose(question.prompt))</p>
        \(Self.block(question.shown))\(answer(question))
        </section>
        """
      }
      return
        "<article>\n<h1>\(PageText.markup(heading))</h1>\n<p class=\"note\">\(PageText.markup(introduction))</p>\n"
        + sections.joined(separator: "\n") + "\n</article>"
    }
    student = article(
      "You have about five minutes. Think aloud: your reasoning counts, not exact names or numbers."
    ) { _ in "" }
    examiner = article(
      "Examiner's copy: do not hand it out. Each question earns 2, 1 or 0 points. A wrong answer, or a guess without a reason, earns 0.",
      Self.answer)
  }

  /// A page that prints each article on its own sheets of paper.
  static func page(_ articles: [String], title: String) throws -> String {
    try PageTemplate.fill(
      "interview.html", with: ["title": PageText.markup(title), "body": articles.joined(separator: "\n")])
  }

  private static func answer(to question: Question) -> String {
    func paragraph(_ label: Text, _ text: Text) -> String {
      "<p><b>\(PageText.markup(label))</b> \(PageText.prose(text))</p>\n"
    }
    let run = question.basis.map { basis -> String in
      let command = "lab test \(basis.scenario.id) --seed \(Screen.seed(basis.seed)) --seeds 1"
      let text: Text =
        basis.mutation == nil ? "The run is: `\(command)`" : "With the change, the run is: `\(command)`"
      return "<p class=\"note\">\(PageText.prose(text))</p>\n"
    }
    return "<div class=\"answer\">\n" + paragraph("Answer:", question.answer.joined(by: " "))
      + block(question.evidence)
      + paragraph("2 points:", question.rubric.full) + paragraph("1 point:", question.rubric.half)
      + (run ?? "") + "</div>"
  }

  private static func block(_ lines: [String]) -> String {
    lines.isEmpty ? "" : "<pre>" + lines.map { PageText.markup($0) }.joined(separator: "\n") + "</pre>\n"
  }
}
