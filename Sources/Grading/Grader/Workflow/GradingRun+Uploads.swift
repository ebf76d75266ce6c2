import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import Intake
import Languages
import Platform
import Rosters
import Runner
import Settings
import SharedRecords
import TerminalOutput

/// The steps of `lab grade` for the files that `lab serve` received.
extension GradingRun {
  /// It ignores the private scenarios, because a mistake in them stops the grading but not the recording.
  package var uploadIntake: UploadIntake {
    UploadIntake(open.gradebook, settings: open.settings.settings, course: open.suites, terms: terms(for:))
  }

  /// The uploads for the item: those at the named paths, or all of them.
  var selectedUploads: [UploadedFile] {
    let folders = options.paths.compactMap(FileSystem.realPath)
    return options.uploads.filter { upload in
      let isNamed =
        options.paths.isEmpty || folders.contains { (upload.path.absolutePath + "/").hasPrefix($0 + "/") }
      return isNamed && (upload.item == item || item.overlaps(upload.item.scope))
    }
  }

  /// Reads the selected uploads, and without paths also all others that the gradebook lacks. Returns a report per week.
  func takeInUploads() throws -> [String: IntakeReport] {
    let selected = selectedUploads
    let known = try open.gradebook.receipts()
    let missing = (options.paths.isEmpty ? options.uploads : selected).filter {
      !known.contains(number: $0.number, receivedMilliseconds: $0.receivedMilliseconds)
    }
    if options.updatesTeams, !selected.isEmpty {
      try ClassTeams.useRoster(
        in: open.schedule(with: item.scope.week).assignments(in: item), of: open.gradebook)
    }
    _ = try uploadIntake.run(missing)
    if !missing.isEmpty { Screen.note(Text(verbatim: UploadIntake.remark(onMissing: missing.map(\.number)))) }
    return try uploadIntake.run(selected, splitsWeeks: item.kind != .week)
  }

  func requireSentWork() throws {
    let recorded = try item.weeks.flatMap { try open.gradebook.submissions(sentFor: item, week: $0) }
    guard recorded.isEmpty, selectedUploads.isEmpty, try storedSubmissionsToGrade().isEmpty else { return }
    try warnOfOutdatedResults()
    throw UsageError(
      "Nothing was sent for \(item.name), and no stored work needs grading. Name the submissions: lab grade submissions/ \(item.scope.option)\(open.option)"
    )
  }

  /// The terms of each week, for the stages that give points. Throws if a private scenario has gone missing.
  package func uploadTerms() throws -> [GradingTerms] {
    let scenarios = try open.privateScenarios()
    return try suites.map { suite in
      var terms = try terms(for: scenarios.added(to: suite))
      // A week's dropped stages would keep the whole room waiting.
      let graded = suite.stages.map(\.id).filter(item.stages.contains)
      if (1..<suite.stages.count).contains(graded.count) { terms.onlyStages = graded }
      try open.requireUsedScenarios(in: terms.stages, of: terms.suite)
      return terms
    }
  }

  /// Grades recorded sources in a worker process, and waits for it.
  ///
  /// - Parameter processor: Differs between the workers that run at the same time.
  package func grade(upload digest: String, terms: GradingTerms, processor: Int) throws {
    guard let terms = try ReleasedResults(in: open.gradebook).terms(for: digest, under: terms) else { return }
    let language = try prepareBench(for: digest, terms)
    try runWorker(
      [digest] + workerOptions(for: terms), processor: processor,
      within: GradingLimits(seeds: terms.seeds, language: language).submissionWallTime)
  }

  /// Runs a few seeds of the public scenarios in a worker process. Nothing is recorded.
  package func quickCheck(ofUpload digest: String, terms: GradingTerms, processor: Int) throws -> QuickCheck {
    _ = try prepareBench(for: digest, terms)
    let output = try Tool.memoryFile()
    try runWorker(
      [digest, "--quick"] + workerOptions(for: terms), processor: processor, within: .seconds(120),
      output: output.fileDescriptor)
    return try JSONDecoder().decode(QuickCheck.self, from: Data(Tool.text(of: output).utf8))
  }

  /// Returns the language of the sources.
  private func prepareBench(for digest: String, _ terms: GradingTerms) throws -> any ProgrammingLanguage {
    let suite = terms.suite.written(like: try open.gradebook.paths(of: digest))
    try GradingBench.prepareSharedUnlessRecent(for: suite, isSandboxed: options.isSandboxed)
    return suite.language
  }

  private func runWorker(_ arguments: [String], processor: Int, within timeout: Duration, output: Int32 = 1)
    throws
  {
    var grader = ClassGrader(jobs: 1, patience: { _ in timeout }, arguments: { [$0] + arguments })
    grader.firstProcessor = processor
    grader.output = output
    // People wait for the server's responses, and the workers would take every core.
    grader.hasLowPriority = true
    try grader.run(["grade-one"]) { _, error in
      if let error { throw LabError(error) }
    }
  }
}
