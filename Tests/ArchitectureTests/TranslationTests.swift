import Curriculum
import Foundation
import Localization
import Testing
import Weeks

@Suite("The message catalogs")
struct TranslationTests {
  /// Where the messages on a student's path come from, apart from the weeks.
  private static let runnerSources = [
    "Labs/LabKit/Sources/LabKit/Node",
    "Sources/Course/Builds",
    "Sources/Course/Charts",
    "Sources/Course/CourseFolder",
    "Sources/Course/Curriculum",
    "Sources/Course/Distribution/Doctor.swift",
    "Sources/Course/Distribution/Site/SiteEdition.swift",
    "Sources/Course/Exercises/Checks/ExerciseRun.swift",
    "Sources/Course/Exercises/Checks/RunChecks.swift",
    "Sources/Course/Exercises/Checks/Suite+Exercise.swift",
    "Sources/Course/Exercises/TopicRegistry+Names.swift",
    "Sources/Course/Languages",
    "Sources/Course/Projects/ProjectFolder.swift",
    "Sources/Course/Projects/Testing",
    "Sources/Course/Settings/Typed/TimeWords.swift",
    "Sources/Course/SharedRecords/StageWorth.swift",
    "Sources/Course/StudentCommands",
    "Sources/Course/Submissions",
    "Sources/Course/TestReports",
    "Sources/Course/WeekDiagrams",
    "Sources/Explanation",
    "Sources/Grading/Exports/Feedback/GradeExplanation.swift",
    "Sources/Grading/Exports/Feedback/StudentFeedback+Markdown.swift",
    "Sources/Grading/Exports/Feedback/StudentFeedback+Page.swift",
    "Sources/Grading/Exports/Feedback/StudentFeedback.swift",
    "Sources/Grading/GradePolicy/Deadlines",
    "Sources/Grading/GradePolicy/PartGrade.swift",
    "Sources/Grading/Grader/Running/PartialResult.swift",
    "Sources/Grading/Grader/Running/SubmissionGrader.swift",
    "Sources/Grading/Intake/ReceivedTime.swift",
    "Sources/Grading/Interviews/Question+Failures.swift",
    "Sources/Grading/Interviews/Question+NextStep.swift",
    "Sources/Grading/Interviews/Question.swift",
    "Sources/Grading/Interviews/Sheet.swift",
    "Sources/Live/Cluster/Chaos",
    "Sources/Live/Cluster/Control",
    "Sources/Live/Cluster/LiveCluster.swift",
    "Sources/Live/Cluster/Nodes/NodeWorker.swift",
    "Sources/Live/Cluster/Screens",
    "Sources/Simulation/Bridge/HostMessage+Answers.swift",
    "Sources/Simulation/Checkers",
    "Sources/Simulation/ModelChecker",
    "Sources/Simulation/Runner",
    "Sources/Simulation/Workloads",
    "Sources/Support/Archives",
    "Sources/Support/HTMLPages",
    "Sources/Support/Platform/Files/NotWritable.swift",
    "Sources/Support/Platform/NearestName.swift",
    "Sources/Support/Platform/Output/OutputFile.swift",
    "Sources/Support/Platform/UsageError.swift",
    "Sources/Support/SQLiteSupport/RecordsError.swift",
    "Sources/Support/TerminalOutput",
    "Sources/Weeks/Maturity.swift",
    "Sources/Weeks/WeekSupport",
    "Sources/Workshop/WorkshopAPI/Refusal.swift",
    "Sources/Workshop/WorkshopClient",
    "Sources/lab/Cluster",
    "Sources/lab/Lab+Names.swift",
    "Sources/lab/Lab+Replies.swift",
    "Sources/lab/LanguageOption.swift",
    "Sources/lab/Student/AskCommand.swift",
    "Sources/lab/Student/ChartCommand.swift",
    "Sources/lab/Student/ExploreCommand.swift",
    "Sources/lab/Student/HintCommand.swift",
    "Sources/lab/Student/HistoryCommands.swift",
    "Sources/lab/Student/HuntCommand.swift",
    "Sources/lab/Student/JoinCommand.swift",
    "Sources/lab/Student/NewCommand.swift",
    "Sources/lab/Student/NextCommand.swift",
    "Sources/lab/Student/ReadCommand.swift",
    "Sources/lab/Student/ReplayCommand.swift",
    "Sources/lab/Student/StartCommand.swift",
    "Sources/lab/Student/StatusCommand.swift",
    "Sources/lab/Student/SubmitCommand.swift",
    "Sources/lab/Student/TestCommand.swift",
  ]

  private static let catalogs: [(String, [String])] =
    [("Labs", runnerSources)]
    + Suites.all.map { suite in
      let module = "Weeks/" + suite.week.capitalized
      return ("Labs/" + suite.folder, ["Sources/" + module, "Labs/LabKit/Sources/LabKit/" + module])
    }

  private func catalog(in folder: String) throws -> [String: String] {
    try Catalog.entries(in: SourceFile.text(of: folder + "/Messages/ko.po"))
  }

  private func entries() throws -> [(key: String, value: String)] {
    try Self.catalogs.flatMap { try catalog(in: $0.0) }
  }

  private func messages(in sources: [String]) throws -> [String] {
    try sources.flatMap { try SourceFile.paths(in: $0, endingWith: ".swift") }
      .flatMap { try SwiftLiterals.messages(in: SourceFile.text(of: $0)) }
  }

  /// The texts that the pages' scripts and templates mark for translation.
  private func pageMessages() throws -> [String] {
    let pattern = try NSRegularExpression(pattern: #"(?<=\bt\(")[^"]+|(?<=\{\{t:)[^}]+"#)
    return try [".js", ".html"].flatMap { try SourceFile.paths(in: "Labs/Pages", endingWith: $0) }
      .flatMap { try matches(of: pattern, in: SourceFile.text(of: $0)) }
  }

  /// The templates of labkit's errors in Python.
  private func pythonMessages() throws -> [String] {
    try SourceFile.text(of: "Labs/Python/labkit/_errors.py").replacing(/"\n *"/, with: "")
      .matches(of: /NodeError\(\s*"([^"]+)"/)
      .map { String($0.output.1) }
  }

  @Test func `Every error of the Python library has a Korean translation`() throws {
    let (catalog, messages) = try (catalog(in: "Labs"), pythonMessages())
    #expect(messages.count > 10)
    #expect(messages.filter { catalog[$0] == nil } == [])
    // lab refuses a program's template that repeats a placeholder.
    #expect(messages.filter { $0.contains(/(\{\d\}).*\1/) } == [])
  }

  private func matches(of pattern: NSRegularExpression, in text: String) -> Set<String> {
    let string = NSString(string: text)
    return Set(
      pattern.matches(in: text, range: NSRange(location: 0, length: string.length)).map {
        string.substring(with: $0.range)
      })
  }

  @Test func `Each literal is one key, without the whitespace around it`() {
    let source = #"""
      say("  n\(id) is \(isUp ? "up" : "down"): " + ", \"late\"\n") // "comment"
      say("""
        one \
        line\u{21}
          two
        """)
      @Flag(help: "English " + "only")
      """#
    #expect(
      SwiftLiterals.messages(in: source) == ["up", "down", "n{0} is {1}:", ", \"late\"", "one line!\n  two"])
  }

  @Test(arguments: catalogs)
  func `Every message has a Korean translation`(folder: String, sources: [String]) throws {
    let catalog = try catalog(in: folder)
    let messages = try messages(in: sources).filter(SwiftLiterals.isProse)
    #expect(messages.count > 10)
    #expect(
      Set(messages.filter { catalog[$0] == nil }).sorted() == [], "add them to \(folder)/Messages/ko.po")
  }

  @Test func `Every text of the pages has a Korean translation`() throws {
    let (catalog, messages) = try (catalog(in: "Labs"), pageMessages())
    #expect(messages.count > 30 && messages.contains("Event table"))
    #expect(messages.filter { catalog[$0] == nil } == [])
  }

  @Test(arguments: catalogs)
  func `No entry is unused`(folder: String, sources: [String]) throws {
    let used =
      try folder == "Labs"
      ? messages(in: ["Sources", "Labs/LabKit/Sources"]) + pageMessages() + pythonMessages()
      : messages(in: sources)
    let unused = try Set(catalog(in: folder).keys).subtracting(used)
    #expect(unused.isEmpty, "remove these from \(folder): \(unused.sorted())")
  }

  @Test func `A translation keeps its template's placeholders, commands and code`() throws {
    let placeholder = try NSRegularExpression(pattern: #"\{\d[^}]*\}"#)
    let code = try NSRegularExpression(pattern: "`[^`]+`")
    let command = try NSRegularExpression(
      pattern:
        #"\blab (?:start|test|status|hunt|join|ask|replay|hint|read|submit|cluster|chaos|chart|check-history|doctor|install)\b"#
        + #"(?: --[a-z-]+| \{\d+\}| \d\w*| week\d|(?<=read) [a-z-]+$)*"#)
    for (english, korean) in try entries() {
      #expect(matches(of: placeholder, in: korean) == matches(of: placeholder, in: english), "\(english)")
      #expect(matches(of: code, in: korean) == matches(of: code, in: english), "\(english)")
      #expect(matches(of: command, in: english).filter { !korean.contains($0) } == [], "\(english)")
    }
  }

  // They are merged at run time.
  @Test func `The catalogs agree on shared keys`() throws {
    let differing = try Dictionary(grouping: entries(), by: \.key).filter {
      Set($0.value.map(\.value)).count > 1
    }
    #expect(differing.keys.sorted() == [])
  }

  @Test func `A particle has two forms only where one is chosen at run time`() throws {
    let resolved = try NSRegularExpression(pattern: #"이\(가\)|을\(를\)|은\(는\)|과\(와\)|\(으\)로"#)
    let unknown = try NSRegularExpression(pattern: #"\((?:이|을|은|과|으로)\)|\(으\)(?!로)"#)
    let onPages = try Set(pageMessages())
    for (english, korean) in try entries() {
      // Particles are resolved from the first placeholder on, and never by a page's script.
      let fixed = onPages.contains(english) ? korean : String(korean.prefix { $0 != "{" })
      #expect(matches(of: resolved, in: fixed).union(matches(of: unknown, in: korean)) == [], "\(english)")
    }
  }

  @Test(arguments: [
    ("course", "과목|과정|코스", "강좌"), ("handout", "안내문|핸드아웃|유인물|설명서|교재", "안내서"),
    ("(?<!side )effects|(an|the|one|each|this|its) effect", "효과", "이펙트"),
    ("decisive|key event", "결정적", "핵심 이벤트"),
    ("requirement", "요구사항|요건", "요구 사항"), ("coordinator", "조정자", "코디네이터"),
  ])
  func `One thing has one name in Korean`(term: String, avoided: String, name: String) throws {
    let english = try NSRegularExpression(pattern: term, options: .caseInsensitive)
    let korean = try NSRegularExpression(pattern: avoided)
    for entry in try entries() where !matches(of: english, in: entry.key).isEmpty {
      #expect(matches(of: korean, in: entry.value) == [], "write \(name): \(entry.key)")
    }
  }
}
