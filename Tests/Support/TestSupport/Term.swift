import Archives
import Curriculum
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Grader
import Intake
import Platform
import Rosters
import Runner
import Settings
import SharedRecords
import Submissions
import Testing
import Weeks

/// An instructor's folder through a term. Its `grade` is `lab grade` without a compiler: a file's code names the stages that pass.
package struct Term {
  /// Code that does not build, with a grader that has Swift 6.0.
  package static let broken: String = "broken"
  /// Week 1 with four deadlines at 10 % per day. All of it is worth 115 with the bonus, and 1A is worth 15.
  package static let deadlines: String = """
    time_zone: UTC
    percent_a_day: 10
    weeks:
      week1:
        due: 2020-10-11
        stages:
          1A: {due: 2020-09-13}
          1B: {due: 2020-09-20}
          1C: {due: 2020-09-27}

    """
  package static let roster: String =
    "id,name,email,team\nana,Ana Lee,ana@x.edu,\nbo,Bo Kim,bo@x.edu,\ncy,Cy Park,cy@x.edu,\ndee,Dee Ho,dee@x.edu,\n"

  package let folder: URL

  package init(settings: String = deadlines, roster: String = roster) throws {
    folder = try Scratch.folder()
    try write(settings, to: "course.yaml")
    try enrol(roster)
  }

  /// Uses a folder that exists.
  package init(in folder: URL) { self.folder = folder }

  package func path(_ name: String) -> String { folder.appendingPathComponent(name).path }

  package func write(_ text: String, to name: String) throws { try write(Data(text.utf8), to: name) }

  package func write(_ data: Data, to name: String) throws {
    let file = folder.appendingPathComponent(name)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    try data.write(to: file)
  }

  package func read(_ name: String) throws -> String {
    try String(contentsOfFile: path(name), encoding: .utf8)
  }

  package func files(in name: String) throws -> [String] {
    try FileManager.default.contentsOfDirectory(atPath: path(name)).sorted()
  }

  package func open() throws -> OpenGradebook {
    try OpenGradebook(
      Gradebook(file: path("gradebook.sqlite"), who: "prof"), suites: Suites.all, warns: false,
      program: LabProcess.executable.path)
  }

  /// Runs `body` as a command does, and returns the report of the grades that changed.
  @discardableResult package func change(_ body: (OpenGradebook) throws -> Void) throws -> String {
    let open = try open()
    var lines: [String] = []
    try open.reportChanges { lines.append($0) }
    try body(open)
    try open.reportChanges { lines.append($0) }
    return lines.joined(separator: "\n")
  }

  /// Returns the remarks and the report.
  ///
  /// - Parameter assignment: The one that the teams are for.
  @discardableResult package func enrol(
    _ roster: String, as name: String = "class.csv", for assignment: String? = nil
  ) throws -> String {
    var remarks: [String] = []
    let report = try change { open in
      remarks = try open.enrol(
        RosterFile(name, content: Data(roster.utf8)),
        teams: assignment.map { .named([try open.assignment($0)]) } ?? .changedRows)
    }
    return (remarks + [report]).joined(separator: "\n")
  }

  /// Writes an archive with code for some weeks.
  ///
  /// - Parameters:
  ///   - code: "all", "broken", stage ids or "1C=14" for some points, "1C!ID" to break a requirement, and any other words to make it differ.
  ///   - time: Its modification time.
  ///   - files: More files, by their paths in each week.
  package func upload(
    _ name: String, _ code: String = "all", weeks: [String] = ["week1"], at time: String? = nil,
    files: [String: Data] = [:]
  ) throws {
    var tar = TarWriter()
    for suite in Suites.all where weeks.contains(suite.week) {
      tar.add("\(suite.week)/Sources/\(suite.modules[0])/Code.swift", Data("// \(code)".utf8))
      for (path, content) in files { tar.add("\(suite.week)/\(path)", content) }
    }
    try write(Zlib.compress(tar.finished(), as: .gzip), to: name)
    guard let time else { return }
    try FileManager.default.setAttributes(
      [.modificationDate: TypedDate.parse(time, in: .gmt)], ofItemAtPath: path(name))
  }

  /// Grades a folder for a week or an assignment, and returns the remarks and the report.
  @discardableResult package func grade(
    _ place: String, for name: String = "week1", received: String? = nil, times: String? = nil,
    updatesTeams: Bool = false, correctsTimes: Bool = false
  ) throws -> String {
    var remarks: [String] = []
    let report = try change { open in
      let item = try Suites.all.first { $0.week == name }.map(open.item(for:)) ?? open.assignment(name)
      var options = open.intakeOptions(for: item)
      options.received = try received.map { try open.date($0) }
      options.times = try times.map {
        try SubmissionTimes(Data($0.utf8), name: "times.csv", timeZone: open.settings.settings.timeZone)
      }
      (options.updatesTeams, options.correctsTimes) = (updatesTeams, correctsTimes)
      let host = GradingHost(
        currentSuites: { Suites.all }, checkPrivateScenarios: { _ in }, install: { _ in },
        resumableExitCode: 75)
      for terms in try GradingRun(item, in: open, options: GradingOptions(), host: host).terms() {
        let intake = try ClassIntake.run([path(place)], terms: terms, options: options, into: open.gradebook)
        remarks += intake.remarks
        for submission in intake.received { try Self.run(submission.digest, terms, in: open.gradebook) }
      }
    }
    return (remarks + [report]).joined(separator: "\n")
  }

  /// Grades the recorded submissions that have no result, as `lab serve` does.
  package func gradeRecorded() throws {
    let open = try open()
    let records = try open.gradebook.classRecords()
    for suite in try Suites.all.map(open.privateScenarios().added) {
      for submission in records.submissions where submission.week == suite.week {
        let results = records.results[
          ClassRecords.Work(week: suite.week, digest: submission.digest), default: []]
        if results.contains(where: { $0.onlyStages == submission.scope.stages }) { continue }
        var terms = GradingTerms(
          suite, key: try open.gradebook.seedKey(week: suite.week), seeds: 1, isSandboxed: true,
          settings: open.settings.text, reason: "test")
        terms.onlyStages = submission.scope.stages
        terms.program = open.program
        try Self.run(submission.digest, terms, in: open.gradebook)
      }
    }
  }

  /// Runs the real `lab grade` on an empty shard, so that it only takes files in, and then `gradeRecorded`.
  @discardableResult package func takeInAndGrade(_ arguments: String) throws -> String {
    let printed = try lab("grade \(arguments) --shard 1/9973 --unsandboxed")
    try gradeRecorded()
    return printed
  }

  /// Runs a shell line that must succeed, and returns its output.
  @discardableResult package func shell(_ line: String) throws -> String {
    let result = try LabProcess.shell(line, in: folder)
    try #require(result.status == 0, "\(line): \(result.errors)")
    return result.output
  }

  /// Uploads one student's file into a folder of its own, and grades that.
  @discardableResult package func submit(
    _ student: String, _ code: String = "all", at time: String, for name: String = "week1"
  ) throws -> String {
    let weeks = try Suites.all.contains { $0.week == name } ? [name] : open().assignment(name).weeks
    try upload("\(name) \(time)/\(student).tar.gz", code, weeks: weeks)
    return try grade("\(name) \(time)", for: name, received: time)
  }

  /// Records a score for each stage's public scenarios together, and a failure for each private one.
  private static func run(_ digest: String, _ terms: GradingTerms, in gradebook: Gradebook) throws {
    var terms = terms
    terms.key = try gradebook.seedKey(week: terms.suite.week, digest: digest)
    guard case .begun(let attempt) = try gradebook.begin(terms.attempt(at: digest)) else { return }
    let files = try gradebook.files(of: digest)
    let script = files.first { $0.key.hasSuffix("/Code.swift") }?.value ?? Data(files.values.joined())
    let code = String(decoding: script, as: UTF8.self).split(
      separator: " ")
    guard !code.contains(broken[...]) else {
      var end = AttemptEnd(outcome: "didNotBuild", message: "Code.swift:1: error: expected '}'")
      end.toolchainFailure = ToolchainFailure(language: "swift", version: "6.0", didNotStart: true)
      return try gradebook.finish(attempt, end)
    }
    for stage in terms.stages {
      let passes = code.contains("all") || code.contains(stage.id[...])
      let partial = code.first { $0.hasPrefix(stage.id + "=") }.flatMap { Int($0.dropFirst(3)) } ?? 0
      for scenario in [stage.scenarios[0]] + stage.scenarios.filter(\.isPrivate) {
        let isPassed = passes && !scenario.isPrivate
        var score = ScenarioRecord(
          ScenarioResult(scenario: scenario, outcome: isPassed ? .passed : .failed), in: stage)
        if !scenario.isPrivate {
          score.maxPoints = stage.scenarios.filter { !$0.isPrivate }.reduce(0) { $0 + $1.points }
        }
        score.points = isPassed ? score.maxPoints : scenario.isPrivate ? 0 : partial
        if let id = code.first(where: { $0.hasPrefix(stage.id + "!") })?.dropFirst(3) {
          score = ScenarioRecord(
            stage: stage.id, scenario: scenario.id, title: score.title, outcome: "failed", points: 0,
            maxPoints: score.maxPoints,
            seedsRun: 1, seedsFailed: 1, failingSeed: 1, message: "saw \(code.last ?? "")",
            requirementID: String(id),
            virtualMilliseconds: 0, wallMilliseconds: 0)
        }
        try gradebook.record(score, attempt: attempt)
      }
    }
    try gradebook.finish(attempt, AttemptEnd(outcome: "failed"))
  }

  /// Each student's grade in a week or an assignment, as the screen shows it.
  package func points(in name: String = "week1") throws -> [String: String] {
    let grades = try open().grades()
    let item = try #require((grades.schedule.weeks + grades.schedule.assignments).first { $0.name == name })
    return Dictionary(
      uniqueKeysWithValues: grades.rows.map { ($0.student.id, $0.grade(in: item).shortWords) })
  }

  /// Each student's total, as the screen shows it.
  package func totals() throws -> [String: String] {
    Dictionary(
      uniqueKeysWithValues: try open().grades().rows.map {
        ($0.student.id, $0.total.map(Decimals.text(hundredths:)) ?? "–")
      })
  }

  /// Runs a `lab` command line in the folder, expects an exit status, and returns all that it printed.
  @discardableResult package func lab(
    _ line: String, status: Int32 = 0, sourceLocation: SourceLocation = #_sourceLocation
  ) throws -> String {
    let words = line.matches(of: /"([^"]*)"|'([^']*)'|\S+/).map { String($0.1 ?? $0.2 ?? $0.0) }
    let result = try LabProcess(words, in: folder).wait()
    #expect(result.status == status, "lab \(line): \(result.errors)", sourceLocation: sourceLocation)
    return result.errors + result.output
  }
}
