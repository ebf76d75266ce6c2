import CourseFolder
import Curriculum
import Foundation
import Platform

/// What a student says beside the code, in `SUBMISSION.md`: an answer below each heading.
public struct SubmissionForm: Sendable, Equatable {
  public static let fileName = "SUBMISSION.md"

  public enum Question: String, Sendable, CaseIterable {
    /// Never required.
    case author
    case collaborators, tools, hours, difficulties
    /// Asked only in a course with teams, and never required.
    case team

    /// The question that a heading's line stands for, in any language.
    init?(heading line: some StringProtocol) {
      let title = line.drop { $0 == "#" }.trimmingCharacters(in: .whitespaces).lowercased()
      let question = Self.allCases.first { question in
        CourseLanguage.allCases.contains { question.title($0).lowercased() == title }
      }
      guard let question else { return nil }
      self = question
    }

    /// Its heading.
    public func title(_ language: CourseLanguage) -> String {
      switch (self, language) {
      case (.author, .english): "Student id"
      case (.author, .korean): "학번"
      case (.collaborators, .english): "Collaborators"
      case (.tools, .english): "Tools used"
      case (.hours, .english): "Hours"
      case (.difficulties, .english): "What was hard"
      case (.team, .english): "Team"
      case (.team, .korean): "팀"
      case (.collaborators, .korean): "함께한 사람"
      case (.tools, .korean): "사용한 도구"
      case (.hours, .korean): "걸린 시간"
      case (.difficulties, .korean): "어려웠던 점"
      }
    }

    /// - Parameter isAnswered: Whether there is an answer already, for the student to look over.
    package func explanation(_ language: CourseLanguage, isAnswered: Bool) -> String {
      switch (self, language) {
      case (.hours, .english) where isAnswered:
        "This is an estimate from your test runs. Correct it if it is wrong."
      case (.hours, .korean) where isAnswered: "lab이 실행 기록으로 어림한 시간입니다. 실제와 다르면 고칩니다."
      case (.author, .english): "Your id in this class. It identifies you, even if the file is renamed."
      case (.author, .korean): "이 수업에서 쓰는 학번을 적습니다. 파일 이름이 바뀌어도 누구의 제출물인지 알 수 있습니다."
      case (.collaborators, .english): "Whom did you discuss your solution with? \"Nobody\" is an answer."
      case (.tools, .english):
        "AI assistants, sites, books, other people's code: what for? \"None\" is an answer."
      case (.team, .english):
        "The student ids of your team, separated by commas. Leave it empty if you worked alone."
      case (.team, .korean): "팀원의 학번을 쉼표로 구분해 적습니다. 혼자 했으면 비워 둡니다."
      case (.hours, .english): "How many hours did this topic take you?"
      case (.difficulties, .english):
        "Where did you lose most time? It makes the course better, and costs no points."
      case (.collaborators, .korean): "풀이를 누구와 의논했나요? 없으면 \"없음\"이라고 적습니다."
      case (.tools, .korean): "AI 도구, 웹사이트, 책, 다른 사람의 코드를 어디에 썼나요? 없으면 \"없음\"이라고 적습니다."
      case (.hours, .korean): "이 주제에 몇 시간이 걸렸나요?"
      case (.difficulties, .korean): "어디에서 시간을 가장 많이 썼나요? 점수와는 상관없고, 수업을 고치는 데 씁니다."
      }
    }
  }

  /// More than anybody reads.
  private static let maxCharacters = 100_000

  /// The answers that are there. Comments are none.
  public let answers: [Question: String]

  /// The required questions without an answer.
  public var open: [Question] {
    Question.allCases.filter { ![.author, .team, .difficulties].contains($0) && answers[$0] == nil }
  }

  /// The number in the answer on hours, if it has one.
  public var hours: Double? {
    answers[.hours]?.firstMatch(of: /\d+(?:[.,]\d+)?/).flatMap { Double($0.output.replacing(",", with: ".")) }
  }

  /// Reads a submitted form. Throws if it is not text, because its student id and team would be lost.
  public init(file: Data) throws(SubmissionRefusal) {
    guard let text = try? FileText.decode(file) else {
      throw .unsupported("has a \(Self.fileName) that is not UTF-8 text", instead: "Save it as UTF-8")
    }
    self.init(text)
  }

  /// Reads a form in any of the course's languages, whatever the order of its headings.
  public init(_ form: String) {
    let pieces = String(form.unicodeScalars.prefix(Self.maxCharacters))
      .replacing("\u{FEFF}", with: "").replacing("\r\n", with: "\n").replacing("\r", with: "\n")
      .components(separatedBy: "<!--")
    let text = pieces.enumerated().map { offset, piece in
      offset == 0 ? piece : piece.components(separatedBy: "-->").dropFirst().joined(separator: "-->")
    }.joined()
    var answers: [Question: String] = [:]
    var question: Question?
    for line in text.split(separator: "\n", omittingEmptySubsequences: false) {
      if line.hasPrefix("#") {
        question = Question(heading: line)
      } else if let question {
        answers[question, default: ""] += line + "\n"
      }
    }
    self.answers = answers.mapValues { $0.trimmingCharacters(in: .whitespacesAndNewlines) }
      .filter { !$0.value.isEmpty }
  }

  /// A form to fill in.
  ///
  /// - Parameter hours: What `lab` reckons that the week took, if it knows.
  public static func empty(
    _ suite: Suite, _ language: CourseLanguage, hours: Double?, asksForTeam: Bool = false
  ) -> String {
    let title =
      switch language {
      case .english: "# \(suite.week): what I hand in\n\nWrite your answers below the headings.\n"
      case .korean: "# \(suite.week) 제출\n\n제목 아래에 답을 적습니다.\n"
      }
    let parts = Question.allCases.filter { $0 != .team || asksForTeam }.map { question in
      let answer = question == .hours ? hours.map { String(format: "\n%.1f\n", $0) } ?? "" : ""
      return
        "\n## \(question.title(language))\n\n<!-- \(question.explanation(language, isAnswered: !answer.isEmpty)) -->\n\(answer)"
    }
    return title + parts.joined()
  }
}
