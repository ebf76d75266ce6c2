import Curriculum
import Decisions
import Diagnosis
import Foundation
import GradebookDatabase
import Grader
import Interviews
import Languages
import Platform
import Runner
import Submissions
import TestSupport
import Testing
import WeekDiagrams
import Weeks

/// In Python, whose changes need no compiler.
@Suite(.needsSandbox)
struct InterviewTests {
  private let folder: URL

  init() throws { folder = try Scratch.folder() }

  private func shell(_ line: String) throws {
    let result = try LabProcess.shell(line, in: folder)
    try #require(result.status == 0, "\(result.errors)")
  }

  @discardableResult private func lab(_ line: String, status: Int32 = 0) throws -> String {
    let result = try LabProcess(line.split(separator: " ").map(String.init), in: folder).wait()
    #expect(result.status == status, "\(line): \(result.output)\(result.errors)")
    return result.output + result.errors
  }

  private func text(_ path: String) throws -> String {
    try String(contentsOf: folder.appendingPathComponent(path), encoding: .utf8)
  }

  private func submit(_ week: String, as students: [String]) throws {
    for student in students {
      try shell(
        "mkdir -p class/\(student) && cp -r '\(LabProcess.repository.path)/Solutions/Python/\(week)/src' class/\(student)"
      )
    }
  }

  @Test func `Every answer on a class's sheets holds in a new run, and is not on the student's copy`() throws
  {
    let count = Sweep.count(10, in: "week1", sample: 3)
    try submit("week1-raft", as: (1...count).map { "s\($0)" })
    try shell("echo 'assignments: {hw1: {stages: [1A]}}' > course.yaml")
    try shell(
      "echo '1A.secret: {title: hidden, based_on: 1A.reelect, points: 5, faults: [isolate leader, repair]}' > private-scenarios.yaml"
    )
    try FixedSeeds.installKeys(in: folder)
    try lab("grade class --assignment hw1 --seeds 1")
    let open = try OpenGradebook(
      Gradebook(reading: folder.path + "/gradebook.sqlite"), suites: Suites.all, warns: false)
    let sources = try open.gradebook.files(
      of: #require(open.gradebook.submissions(week: "week1").first).digest)
    let bench = try Interviewer.bench(for: Suites.week1.written(like: sources.keys))
    try bench.prepare()
    let sheets = try Candidate.all(in: open.assignment("hw1"), from: open).map {
      try $0.questions(from: open.gradebook)
    }
    #expect(sheets.count == count && Set(sheets.map { $0.map(\.shown) }).count == count)
    // A search may use up its tries.
    #expect(sheets.count { $0.map(\.kind) == [.whichRule, .nextStep, .whereToLook] } >= count / 2)

    try bench.withProgram(of: sources) { program in
      let original = SuiteRunner(program: program.path, baseSeed: 0)
      for questions in sheets {
        let sheet = Sheet(questions, heading: "s")
        #expect(questions.count == 3 && !sheet.examiner.contains("1A.secret"))
        #expect(
          !sheet.student.contains(/Answer:|points:|--seed/) && sheet.examiner.ranges(of: "Answer:").count == 3
        )
        let shown = questions.flatMap(\.shown).joined(separator: "\n")
        for question in questions {
          let basis = try #require(question.basis)
          guard let mutation = basis.mutation else {
            try checkStep(question, basis, original, bench.suite)
            continue
          }
          #expect(original.replay(basis.scenario, seed: basis.seed, recorded: .passed).outcome == .passed)
          var changed = sources
          changed[mutation.path] = sources[mutation.path].flatMap(mutation.applied)
          let title = try bench.withProgram(of: changed) {
            try #require(
              SuiteRunner(program: $0.path, baseSeed: basis.seed).run(basis.scenario, seeds: 1).requirement
            ).heading.english
          }
          let change = "\(mutation.index + 1) - \(mutation.original[0])"
          if question.kind == .whichRule {
            #expect(
              question.answer[0].english.hasPrefix("It breaks \"\(title)\"")
                && !shown.contains("failed: \(title)"))
            #expect(question.shown.contains { $0.contains(change) })
          } else {
            #expect(shown.contains("failed: \(title)") && question.evidence.contains { $0.contains(change) })
            #expect(
              !shown.contains("\(mutation.index + 1)   \(mutation.original[0])") && !shown.contains(change))
          }
        }
      }
    }
  }

  @Test func `No question changes a line of the starter`() throws {
    try submit("week0-lost-reply", as: ["ada", "bob", "cy"])
    try shell("echo 'assignments: {hw0: {stages: [0B]}}' > course.yaml")
    try FixedSeeds.installKeys(in: folder)
    try lab("grade class --assignment hw0 --seeds 1")
    let open = try Term(in: folder).open()
    let suite = Week.week0.suite.written(like: ["src/cafe/server.py"])
    try Interviewer.bench(for: suite).prepare()
    let starter = try GradedPackage.starter(of: suite).compactMapValues(SourceText.lines)
    let questions = try Candidate.all(in: open.assignment("hw0"), from: open).flatMap {
      try $0.questions(from: open.gradebook)
    }
    let changes = questions.compactMap(\.basis?.mutation)
    #expect(
      !changes.isEmpty
        && changes.filter { $0.original.allSatisfy(starter[$0.path, default: []].contains) } == [])
  }

  private func checkStep(
    _ question: Question, _ basis: Question.Basis, _ runner: SuiteRunner, _ suite: Curriculum.Suite
  ) throws {
    let run = runner.inspect(basis.scenario, seed: basis.seed)
    let picture = try RunPicture(
      trace: run.trace,
      about: RunFacts(suite: suite, scenario: basis.scenario, seed: basis.seed, result: run),
      inspection: run.inspection)
    let event = picture.events[try #require(basis.event)]
    func words(_ lines: [String]) -> String {
      lines.joined(separator: " ").split(separator: " ").joined(separator: " ")
    }
    let (shown, evidence) = (words(question.shown), words(question.evidence))
    #expect(shown.hasSuffix(words([event.words.english])) || shown.contains("The whole message"))
    for (index, effect) in event.effects.prefix(8).enumerated() {
      #expect(evidence.contains(words(["\(index + 1). \(effect.words.english)"])))
      if effect.kind == .send { #expect(!shown.contains(effect.words.english)) }
    }
    #expect(evidence.contains("The disk does not change") == event.diskChanges.isEmpty)
    for change in event.diskChanges.prefix(2) { #expect(evidence.contains(change.after?.text ?? "−")) }
  }

  @Test func `A class gets repeatable sheets, also for code that fails or attacks, and marks that import`()
    throws
  {
    try submit("week0-lost-reply", as: ["ada", "bob", "cy", "eve", "fay"])
    // Open to every user, so that only the sandbox protects it.
    let target = "/var/tmp/lab-hostile-\(UUID())"
    defer { try? FileManager.default.removeItem(atPath: target) }
    try shell(
      """
      mkdir -m 777 \(target)
      echo 'assignments: {hw0: {stages: [0A]}, talk: {points: 6}}' > course.yaml
      sed -i 's/^\\( *[a-z].*[a-z):]\\)$/\\1  # <b>ada only/' class/ada/src/cafe/*.py
      printf '\\357\\273\\277## Tools used\\r\\n<i>a chatbot\\r\\n## Hours\\r\\nabout 2,5 h\\r\\n## What was hard\\r\\n재시도\\r\\n' > class/ada/SUBMISSION.md
      echo 'broken = (' > class/cy/src/cafe/extra.py
      sed 's|TEST_FOLDER|\(target)|' '\(LabProcess.repository.path)/Tests/Python/Hostile/runs_when_imported.py' > class/eve/src/cafe/__init__.py
      sed -i 's/context.reply(/max(0, 0) and context.reply(/' class/fay/src/cafe/*.py
      """)
    #expect(try lab("gradebook --interview sheets --assignment hw0", status: 64).contains("gradebook"))
    try FixedSeeds.installKeys(in: folder)
    try lab("grade class --assignment hw0 --seeds 1")
    #expect(try lab("gradebook --interview sheets", status: 64).contains("--assignment NAME"))
    #expect(try lab("gradebook --interview sheets --assignment hw0").contains("Wrote 5 sheets"))

    #expect(try text("sheets/students/ada.html").contains("&lt;b&gt;ada only"))
    #expect(try !text("sheets/students/bob.html").contains("ada"))
    #expect(try !text("sheets/students.html").contains(/Answer:|<b>ada/))
    #expect(try text("sheets/students/cy.html").contains("src/cafe/extra.py:1"))
    #expect(try text("sheets/students/fay.html").contains(/0A\.\w+ failed:/))
    for student in ["cy", "eve", "fay"] {
      let page = try text("sheets/examiner/\(student).html")
      #expect(page.contains("1. A failure of your code") && page.ranges(of: "Answer:").count == 3)
    }
    #expect(try FileManager.default.contentsOfDirectory(atPath: target) == [])

    try lab("gradebook --interview again --assignment hw0 --student ada")
    #expect(try text("again/examiner/ada.html") == text("sheets/examiner/ada.html"))
    try lab("gradebook --interview korean --assignment hw0 --student bob --language ko")
    #expect(try text("korean/examiner/bob.html").contains("<b>정답:</b>"))

    try shell("sed -i 's/^ada,\\(.*\\),,/ada,\\1,5,/' sheets/marks.csv")
    #expect(try lab("gradebook --interview sheets --assignment hw0").contains("is unchanged"))
    #expect(try lab("gradebook import sheets/marks.csv --assignment talk").contains("talk: 1 mark"))

    try lab("gradebook --report class.html")
    let report = try text("class.html")
    #expect(
      report.contains("<td>about 2,5 h</td><td>&lt;i&gt;a chatbot</td><td>재시도</td>")
        && report.contains("median 2.5,"))
  }
}
