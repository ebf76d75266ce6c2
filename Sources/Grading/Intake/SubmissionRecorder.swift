import Curriculum
import Foundation
import GradebookDatabase
import Languages
import Platform
import Runner
import Settings
import SharedRecords
import Submissions

/// Writes submissions into the gradebook, and corrects the times of those that it has already.
struct SubmissionRecorder {
  private let gradebook: Gradebook
  private let terms: GradingTerms
  private let options: IntakeOptions
  private let scope: Scope
  /// The submissions by student, in the order in which they were received.
  private var recorded: [String: [Submission]]
  /// In the intake of a whole week, the submissions for single assignments, by student.
  private let forAssignments: [String: [Submission]]
  /// The students with a readable submission that the gradebook did not have.
  var studentsWithNewWork: Set<String> = []
  /// The times that were corrected, and those that were not although the instructor gave another.
  var remarks: [String] {
    guard !keptTimes.isEmpty else { return corrections }
    return corrections + [
      "these students sent the same code before, and keep its earlier time: \(keptTimes.abbreviated(to: 20)). "
        + "If that time was wrong, repeat the command with --correct-times"
    ]
  }
  private var corrections: [String] = []
  private var keptTimes: [String] = []
  private let dues: [Date]
  /// The catch-up code that the class has.
  var catchUp = CatchUpLines()

  private var week: String { terms.suite.week }
  private var settings: CourseSettings { options.settings }

  init(_ gradebook: Gradebook, terms: GradingTerms, options: IntakeOptions) throws {
    self.gradebook = gradebook
    self.terms = terms
    self.options = options
    let scope = options.scope(in: terms.suite.week)
    self.scope = scope
    dues = options.assignments(in: terms.suite).compactMap(\.rules.due)
    // A submission for the whole week is one for each of its assignments, but not the other way round.
    let all = try gradebook.submissions(week: scope.week).filter { $0.scope.overlaps(scope) }
    recorded = Dictionary(grouping: all.filter { $0.scope.isAsWide(as: scope) }, by: \.student)
    forAssignments = Dictionary(grouping: all.filter { !$0.scope.isAsWide(as: scope) }, by: \.student)
  }

  func hasSubmission(from student: String) -> Bool { recorded[student]?.isEmpty == false }

  /// The digests of a student's submissions for any of these stages.
  func digests(of student: String) -> Set<String> {
    Set((recorded[student, default: []] + forAssignments[student, default: []]).map(\.digest))
  }

  /// Gives a recorded file to more students, with the time that it has for its sender.
  mutating func share(_ file: FileDeclaration, with students: [String]) throws {
    let own = file.senders.sorted().flatMap { recorded[$0, default: []] }.filter { $0.digest == file.digest }
    guard let original = own.first(where: { $0.source == file.source }) ?? own.first else { return }
    for student in students {
      var copy = NewSubmission(
        student: student, week: week, digest: file.digest, files: try gradebook.files(of: file.digest),
        receivedMilliseconds: original.receivedMilliseconds, dropped: original.dropped, source: file.source,
        timeSource: original.timeSource, assignment: original.scope.assignment, stages: original.scope.stages)
      copy.timeZone = original.timeZone?.identifier
      copy.receipt = original.receipt
      remember(try gradebook.receive(copy))
    }
  }

  /// Notes that submissions were withdrawn.
  mutating func forget(_ submissions: [Submission]) {
    for submission in submissions { recorded[submission.student]?.removeAll { $0.id == submission.id } }
  }

  mutating func record(
    _ sources: GradedSources, from file: FoundFile, of student: String, at time: ReceivedTime
  ) throws -> Submission {
    let count = recorded[student]?.count
    var new =
      NewSubmission(
        student: student, week: week, digest: sources.digest, files: sources.files,
        receivedMilliseconds: time.milliseconds,
        dropped: Self.lines(for: sources.dropped.filter { !isInOtherPart($0) }, in: sources.language),
        source: file.source,
        timeSource: time.source, assignment: scope.assignment, stages: scope.stages)
    new.sourceVersions = sources.label.toolchain.flatMap(LanguageVersion.init(in:)).map { [$0.description] }
    let copied = catchUp.stages(copiedIn: sources.files).filter { !sources.providedStages.contains($0) }
    // Code that was recorded before the class had the catch-up code is not a copy of that.
    new.copiedStages = try copied.isEmpty || !gradebook.paths(of: sources.digest).isEmpty ? nil : copied
    try gradebook.recordVersions(of: new)
    let submission = try record(new, from: file, at: time)
    if let form = sources.form {
      let answers = FormAnswers(
        tools: form.answers[.tools] ?? "", time: form.answers[.hours] ?? "",
        hours: form.hours.flatMap { $0.isFinite ? $0 : nil },
        difficulties: form.answers[.difficulties] ?? "")
      try gradebook.record(answers, of: submission)
    }
    if recorded[student]?.count != count { studentsWithNewWork.insert(student) }
    return submission
  }

  /// Records a submission without its files, and an attempt that gives the reason.
  mutating func record(
    _ refusal: SubmissionRefusal, from file: FoundFile, of student: String, at time: ReceivedTime
  ) throws -> Submission {
    let reason = refusal.text(about: (file.path as NSString).lastPathComponent)
    // Files that cannot be read have no digest, so it is that of the refusal.
    let digest = SHA256.hexadecimal("\(student)\n\(file.contentKey)\n\(reason.english)".utf8)
    let submission = try record(
      NewSubmission(
        student: student, week: week, digest: digest, files: [:], receivedMilliseconds: time.milliseconds,
        source: file.source, timeSource: time.source, assignment: scope.assignment, stages: scope.stages),
      from: file, at: time)
    var terms = terms
    terms.key = try gradebook.seedKey(week: week, digest: digest)
    guard case .begun(let attempt) = try gradebook.begin(terms.attempt(at: digest)) else { return submission }
    // A disk that fails or a tool that is missing is not the student's fault.
    let outcome =
      if case .unreadable = refusal.innermost { Outcome.labError.rawValue } else { AttemptEnd.refused }
    try gradebook.finish(attempt, AttemptEnd(outcome: outcome, message: reason))
    return submission
  }

  private mutating func record(_ found: NewSubmission, from file: FoundFile, at time: ReceivedTime) throws
    -> Submission
  {
    let assumedZone = options.assumedZone(of: time.source)
    var new = found
    new.timeZone = assumedZone?.identifier
    new.receipt = file.upload?.number
    let own = recorded[new.student] ?? []
    let name = (new.source as NSString).lastPathComponent
    if let sent = own.first(where: {
      ($0.timeSource == .server || file.upload != nil) && $0.source == name && $0.digest == new.digest
    }) {
      return sent
    }
    // Most platforms give every upload a name of its own. Elsewhere, earlier files may have been handed in again.
    let hasOwnName = file.name.platform.map { $0.kind != .moodle } ?? false
    // Uploads are read again after a correction, when later ones are recorded already.
    let earlier =
      file.upload == nil ? own : own.upTo(milliseconds: new.receivedMilliseconds, receipt: new.receipt)
    let known = earlier.last {
      $0.digest == new.digest && ($0 == earlier.last || (hasOwnName && $0.source == new.source))
        && (file.upload == nil || $0.receivedMilliseconds <= new.receivedMilliseconds)
        && ($0.source == new.source || ($0.scope.stages == nil) == (scope.stages == nil))
    }
    var submission = try known ?? gradebook.receive(new)
    // Earlier versions recorded an archive without the folder around it.
    let isSameFile = [new.source, name].contains(submission.source)
    let (before, after) = (
      ReceivedTime(of: submission).description(in: settings.timeZone), time.description(in: settings.timeZone)
    )
    let corrects = time.corrects(submission, isSameFile: isSameFile, due: options.rules(of: week).due)
    let settlesZone = time.settles(submission, in: settings.timeZone)
    if corrects, !settlesZone, !options.correctsTimes, time.postpones(submission, dues: dues) {
      keptTimes.append(new.student)
    } else if corrects || settlesZone {
      submission = try gradebook.correctTime(
        of: submission, toMilliseconds: time.milliseconds, source: time.source, timeZone: assumedZone,
        words: "\(submission.source): received \(after); before: \(before)", reason: "lab grade")
      corrections.append("\(new.student): the time is corrected to \(after); before: \(before)")
    } else if [.received, .table].contains(time.source),
      abs(time.milliseconds - submission.receivedMilliseconds) >= 1_000
    {
      corrections.append(
        "\(new.student): the time stays \(before). To change it: lab gradebook time \(new.student.asShellWord) \(scope.name) TIME --reason \"…\""
      )
    }
    remember(submission)
    return submission
  }

  private mutating func remember(_ submission: Submission) {
    let others = recorded[submission.student, default: []].filter { $0.id != submission.id }
    recorded[submission.student] = (others + [submission])
      .sorted { ($0.receivedMilliseconds, $0.id) < ($1.receivedMilliseconds, $1.id) }
  }

  /// Whether a file is in the folder of another week of the same assignment.
  private func isInOtherPart(_ file: DroppedFile) -> Bool {
    file.reason == .outsideWeek
      && file.path.split(separator: "/").contains { options.assignment?.weeks.contains(String($0)) == true }
  }

  /// What was left out, a line each; handouts, notes and the like in one.
  private static func lines(for dropped: [DroppedFile], in language: any ProgrammingLanguage) -> [String] {
    let code = dropped.filter { $0.reason != .notSource }.map { "\($0.path): \($0.reason.description)" }
    let others = dropped.count - code.count
    return code + (others > 0 ? ["\(others.counted("file")) without \(language.name) code"] : [])
  }
}

extension Scope {
  /// False if this is an assignment and the other scope is a whole week.
  func isAsWide(as other: Scope) -> Bool { stages == nil || other.stages != nil }
}
