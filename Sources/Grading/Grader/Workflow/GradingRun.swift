import Curriculum
import Decisions
import Exports
import Foundation
import GradebookDatabase
import Intake
import Languages
import Platform
import Settings
import SharedRecords
import TerminalOutput

/// The workflow of `lab grade`, for a week or an assignment.
package struct GradingRun {
  /// Why a run ended without doing all of its work. The instructor has been told.
  package enum Failure: Error {
    case nothingToGrade, errorsInLab, cancelled
  }

  /// The files of one week, and the terms that they are graded under.
  struct Batch {
    var terms: GradingTerms
    var intake: IntakeReport
  }

  let open: OpenGradebook
  let item: GradeItem
  let suites: [Suite]
  let options: GradingOptions
  let host: GradingHost

  package init(_ item: GradeItem, in open: OpenGradebook, options: GradingOptions, host: GradingHost) throws {
    self.open = open
    self.item = item
    suites = try open.suites(of: item)
    self.options = options
    self.host = host
  }

  /// Takes the files in and grades them.
  ///
  /// - Returns: The command to run next; nil if there is nothing to look at.
  package func grade() throws -> String? {
    for suite in suites where !open.schedule.course.contains(where: { $0.week == suite.week }) {
      Screen.warn(
        "\(suite.week) counts in no total, and is exported only with --week, until \(SettingsFile.name) lists it under \"\(open.schedule.settings.listingKey):\""
      )
    }
    let terms = try terms()
    if !options.recordsPartialResults { try checkPrivateScenarios(of: terms) }
    Interrupt.catchAll(leavingWith: host.resumableExitCode)
    open.gradebook.finishWritesOnInterrupt()
    var batches = try takeIn(terms)
    let released = try ReleasedResults(in: open.gradebook)
    var failure: (any Error)?
    var count = 0
    for index in batches.indices {
      let week = batches[index].terms.suite.week
      batches[index].terms.rejudging = try options.rejudge.map {
        try open.gradebook.rejudge(week: week, reason: $0).id
      }
      if batches.count > 1, !batches[index].intake.received.isEmpty {
        Screen.note(
          "\n\(item.name), \(week): \(batches[index].terms.stages.map(\.id).joined(separator: ", "))")
      }
      // A result can make a grade wait for an earlier submission, as when the newest one does not build.
      var tried: Set<String> = []
      while failure == nil || failure as? Failure == .errorsInLab {
        let digests = batches[index].intake.received.map(\.digest).filter {
          options.isInShard($0) && !tried.contains($0)
        }
        if digests.isEmpty { break }
        count += digests.count
        tried.formUnion(digests)
        do { try grade(digests, of: batches[index], released) } catch { failure = error }
        batches[index].intake.add(stored: try awaitedSubmissions().filter { $0.week == week })
      }
    }
    if count == 0, batches.contains(where: { !$0.intake.received.isEmpty }) {
      Screen.note("this shard has nothing to grade")
    }
    // What could not be graded for an error in lab is in it, too.
    if options.printsJSON { try printDocument(of: batches, released) }
    // Before what is held, so that a long report does not push that off the screen.
    try open.reportChanges(on: options.printsJSON ? .error : .output)
    try sayHeld()
    if options.rejudge == nil { try warnOfOutdatedResults() }
    if let failure { throw failure }
    try requireSubmissions(in: batches)
    guard !options.printsJSON, count > 0 else { return nil }
    return "lab gradebook" + (options.rejudge == nil ? "" : " rejudging \(item.scope.option)") + open.option
  }

  /// Grades some of a batch's files, except in the stages whose released results stay.
  private func grade(_ digests: [String], of batch: Batch, _ released: ReleasedResults) throws {
    let plan = try released.plan(digests, under: batch.terms)
    if let remark = plan.remark { Screen.note(Text(verbatim: remark)) }
    if let folder = options.results {
      for file in try released.files(of: plan, under: batch.terms) {
        try file.write(into: URL(fileURLWithPath: folder))
      }
    }
    var hasErrors = false
    for group in plan.groups {
      do { try grade(group.digests, batch.intake, group.terms) } catch Failure.errorsInLab {
        hasErrors = true
      }
    }
    if hasErrors { throw Failure.errorsInLab }
  }

  /// Throws unless the reference solution passes the private scenarios. Its version in any language will do.
  package func checkPrivateScenarios(of terms: [GradingTerms]) throws {
    for terms in terms {
      let installed = open.settings.settings.languages(of: terms.suite).first { (try? $0.tools()) != nil }
      try host.checkPrivateScenarios(installed.map(terms.suite.written(in:)) ?? terms.suite)
    }
  }

  func warnOfOutdatedResults() throws {
    for warning in open.outdatedWarnings(in: try open.grades(of: item)) {
      Screen.warn(Text(verbatim: warning))
    }
  }

  private func printDocument(of batches: [Batch], _ released: ReleasedResults) throws {
    var document = GradingDocument(week: item.scope.week, assignment: item.kind == .week ? nil : item.name)
    for batch in batches {
      let week = batch.terms.suite.week
      let graded = try batch.intake.received.map {
        ($0, try released.result(at: $0.digest, under: batch.terms))
      }
      // A refusal is the same under all terms.
      let refused = try batch.intake.refused.map {
        ($0, try open.gradebook.attempts(at: $0.digest, week: week).last)
      }
      for (submission, attempt) in (graded + refused).sorted(by: { $0.0.student < $1.0.student })
      where options.isInShard(submission.digest) {
        document.add(student: submission.student, digest: submission.digest, week: week, attempt)
      }
    }
    try Screen.write(document.json(), to: .output)
  }

  func workers(for count: Int) -> Int {
    min(options.jobs ?? max(1, ProcessInfo.processInfo.activeProcessorCount), count)
  }

  /// Throws unless submissions can run in a sandbox on this machine.
  package static func requireSandbox(
    otherwise alternative: String =
      "To grade anyway, use --unsandboxed. Every result is then marked as unsandboxed."
  ) throws {
    do { _ = try SandboxProbe.check() } catch let error as SandboxError {
      if let repair = SandboxRemedy.repair(for: error) { throw UsageError("\(error).\n\(repair)") }
      throw UsageError(
        """
        \(error).
        Without a sandbox, students' code would run with all of your permissions on this machine.
        \(SandboxRemedy.advice(for: error))
        \(alternative)
        """)
    }
  }
}
