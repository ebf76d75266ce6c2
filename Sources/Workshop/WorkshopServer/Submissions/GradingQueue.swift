import Curriculum
import Decisions
import Foundation
import GradebookDatabase
import Grader
import Intake
import Platform
import Settings
import SharedRecords
import Synchronization
import TerminalOutput
import WorkshopAPI

/// Moves uploads into the gradebook and grades them.
///
/// The database is the queue, and every step can be repeated. So a server that was killed continues where it was.
final class GradingQueue: Sendable {
  private static let pollSeconds: TimeInterval = 0.2

  /// Provisional checks are woken for each upload, and look this often for those that the hourly limit has delayed.
  private static let checkPollSeconds: TimeInterval = 10

  let classroom: Classroom
  private let recordings = DispatchSemaphore(value: 0)
  private let host: GradingHost
  let jobs: Int
  private let isSandboxed: Bool
  /// By receipt.
  private let retries = RetrySchedule<Int64>()
  /// The outcome of checking private scenarios against the solution, by the stages and the versions of both.
  private let checks: Mutex<[[String]: Result<Void, any Error>]> = Mutex([:])

  init(_ classroom: Classroom, host: GradingHost, jobs: Int, isSandboxed: Bool) {
    (self.classroom, self.host, self.jobs, self.isSandboxed) = (classroom, host, jobs, isSandboxed)
  }

  /// Records the uploads that the gradebook lacks.
  func reconcile() throws {
    let missing = try Reconciliation(of: classroom.folder, with: classroom.state.open).missingUploads()
    if !missing.isEmpty {
      Screen.note(Text(verbatim: UploadIntake.remark(onMissing: missing.map(\.receipt.number))))
    }
    // A hold has the path of its file, which changes when a backup is unpacked elsewhere.
    try classroom.store.requeue(missing + classroom.heldUploads(), recordsAgain: true)
    _ = try recordNext()
  }

  /// Starts one thread that records, one per job that grades, and one for provisional results.
  func start() {
    repeatForever(wakingOn: classroom.arrivals) { [self] in try recordNext() }
    guard jobs > 0 else { return }
    // Neither kind of work may wait for the other without end, so one thread keeps to each.
    repeatForever { [self] in try gradeNext(on: 0) || regradeNext(on: 0) }
    repeatForever(wakingOn: recordings, orAfter: Self.checkPollSeconds) { [self] in try checkNext(on: jobs) }
    for processor in 1..<jobs {
      repeatForever { [self] in
        try checkNext(on: processor) || gradeNext(on: processor) || regradeNext(on: processor)
      }
    }
  }

  /// - Parameter step: Returns whether it found work.
  private func repeatForever(
    wakingOn signal: DispatchSemaphore = DispatchSemaphore(value: 0),
    orAfter seconds: TimeInterval = GradingQueue.pollSeconds,
    _ step: @escaping @Sendable () throws -> Bool
  ) {
    Thread.detachNewThread { [classroom] in
      while true {
        var foundWork = false
        classroom.warnings.attempt(.queue) { foundWork = try step() }
        if !foundWork { _ = signal.wait(timeout: .now() + seconds) }
      }
    }
  }

  private func recordNext() throws -> Bool {
    let state = classroom.state
    // The uploads of a removed student wait for their return.
    let pending = try classroom.store.unrecordedUploads().filter {
      state.students[$0.student] != nil
    }
    // Reading the class takes longer than reading an upload, so a rush is recorded together. An error is then found one by one.
    let untried = pending.filter { !classroom.warnings.has(.upload($0.receipt.number)) }
    if untried.count > 1, (try? record(untried, state)) != nil { return true }
    return try work(onFirstOf: pending) { upload in
      try record([upload], state)
      return true
    }
  }

  private func record(_ uploads: [Upload], _ state: Classroom.State) throws {
    let gradebook = state.open.gradebook
    let files = try uploads.map {
      try classroom.folder.file(
        of: $0, from: state.students[$0.student] ?? Student(id: $0.student), in: state.open)
    }
    let reports = try run(for: uploads[0], state).uploadIntake.run(files)
    for (upload, file) in zip(uploads, files) {
      let recorded = try file.item.weeks.flatMap {
        try gradebook.submittedFiles(week: $0, source: upload.fileName)
      }
      try classroom.store.markRecorded(
        upload, digests: Dictionary(recorded.map { ($0.scope.week, $0.digest) }) { $1 }, at: Date())
      log(upload, "received")
    }
    recordings.signal()
    for remark in Set(reports.values.flatMap(\.remarks)).sorted() { Screen.warn(Text(verbatim: remark)) }
  }

  /// The recorded uploads that are not graded yet, the oldest first.
  func waitingUploads() throws -> [Upload] {
    // The worker reads the settings again, and would fail.
    guard !classroom.warnings.has(.settings) else { return [] }
    return try classroom.store.ungradedUploads().filter { $0.recorded != nil }
  }

  func isDue(_ upload: Upload) throws -> Bool {
    try classroom.hourlyLimit(of: upload.student).delay(of: upload.receipt, at: Date()) == nil
  }

  private func gradeNext(on processor: Int) throws -> Bool {
    try work(onFirstOf: Upload.inGradingOrder(waitingUploads()), where: isDue) { upload in
      let state = classroom.state
      let run = try run(for: upload, state)
      guard let terms = checkedTerms(of: try state.open.requiredWork(of: upload), state) else { return false }
      for terms in terms {
        guard let digest = state.open.digests(of: upload)[terms.suite.week] else { continue }
        try run.grade(upload: digest, terms: terms, processor: processor)
      }
      try classroom.store.markGraded(upload)
      log(upload, upload.digests.isEmpty ? "held. See: lab gradebook" : "graded")
      return true
    }
  }

  /// Nil if the checks have a mistake. That warning is not about one upload, so any success in the same work ends it.
  func checkedTerms(of item: GradeItem, _ state: Classroom.State) -> [GradingTerms]? {
    // A broken exercise has a warning already.
    if state.open.suites.contains(where: { item.weeks.contains($0.week) && $0.exercise?.problem != nil }) {
      return nil
    }
    var checked: [GradingTerms]?
    classroom.warnings.attempt(
      .checks(item.name), "The submissions are safe, and are graded once this is fixed."
    ) {
      let run = try run(for: item, state)
      let terms = try run.uploadTerms()
      let key =
        try terms.flatMap { terms in
          terms.stages.map(\.id) + [
            try terms.checksVersion().stored, "\(state.version.solutions[terms.suite.week] ?? [])",
          ]
        } + [state.open.privateScenarios().text]
      try checks.withLock { checks in
        let result = checks[key] ?? Result { try run.checkPrivateScenarios(of: terms) }
        // Only a verdict on the scenarios is kept. Other errors, such as a full disk, may pass.
        if case .failure(let error) = result, !(error is UsageError) { throw error }
        checks[key] = result
        try result.get()
      }
      checked = terms
    }
    return checked
  }

  /// Runs a step on the first upload that is free, and returns whether there was one.
  ///
  /// - Parameter step: Returns false if it must be tried again later.
  private func work(
    onFirstOf uploads: [Upload], where isReady: (Upload) throws -> Bool = { _ in true },
    _ step: (Upload) throws -> Bool
  ) throws -> Bool {
    try retries.work(onFirstOf: uploads, id: \.receipt.number, under: classroom.state.version, where: isReady)
    { chosen in
      var succeeded = false
      classroom.warnings.attempt(
        .upload(chosen.receipt.number), "The submission is safe, and is tried again."
      ) {
        // Another thread may have finished this step since the list was read.
        succeeded = try !classroom.store.uploads(of: chosen.student).contains(chosen) || step(chosen)
      }
      return succeeded
    }
  }

  func run(for upload: Upload, _ state: Classroom.State) throws -> GradingRun {
    try run(for: state.open.requiredWork(of: upload), state)
  }

  func run(for item: GradeItem, _ state: Classroom.State) throws -> GradingRun {
    var options = GradingOptions()
    options.isSandboxed = isSandboxed
    return try GradingRun(item, in: state.open, options: options, host: host)
  }

  func log(_ upload: Upload, _ event: String) {
    let time = TimeWords.text(Date(), in: classroom.state.settings.timeZone)
    Screen.note(
      Text(
        verbatim: Screen.harmless(
          "\(time)  receipt \(upload.receipt.number), \(upload.receipt.work) from \(upload.student): \(event)"
        )))
  }
}
