import Curriculum
import Foundation
import GradebookDatabase
import Platform
import Rosters
import Settings
import SharedRecords
import Submissions

/// Takes a class's files into the gradebook: finds each one's owner, time and sources, and holds what is uncertain.
public struct ClassIntake {
  private typealias Opened = Result<GradedSources, SubmissionRefusal>

  private struct OwnedFile {
    let file: FoundFile
    /// One of the owners. A team's file is taken once for each member.
    let student: Student
    let owners: [Student]
    let basis: Ownership.Basis
    /// Why it is not for this assignment, if it says so.
    let conflict: String?
    let content: FileOwners.Content?
  }

  private let gradebook: Gradebook
  private let options: IntakeOptions
  private let rules: WeekRules
  private let week: String
  private let scope: Scope
  private let opener: SubmissionOpener
  private let files: [FoundFile]
  private let students: [Student]
  private let removed: Set<String>
  private let matcher: OwnerMatcher
  private let declaredAssignment: DeclaredAssignment
  private let clock: SubmissionClock
  private var recorder: SubmissionRecorder
  private var owners: FileOwners
  private var report = IntakeReport()
  private var holds: [Hold] = []
  private var refusals: [(owned: OwnedFile, refusal: SubmissionRefusal)] = []

  /// Reads the submissions at `paths`, or in the folders there, and records them.
  ///
  /// Throws if they are all for another week, which is a mistake in the command and not in the files.
  public static func run(
    _ paths: [String], terms: GradingTerms, options: IntakeOptions, into gradebook: Gradebook
  ) throws -> IntakeReport {
    let tables = try gradebook.inputs().filter { !$0.digest.isEmpty }.map(\.path)
    let excluded = options.uploadPaths.union(tables)
    let files = try FoundFile.all(in: paths, labels: options.labels(for: terms.suite.week))
      .filter { !excluded.contains($0.path.absolutePath) }
    var intake = try ClassIntake(files, terms: terms, options: options, gradebook: gradebook)
    try intake.reviewClass(after: intake.takeBatch(files.indices))
    return intake.finishedReport
  }

  /// Records uploads one by one, so that the result is the same whether they are read as they arrive or all at once.
  static func run(
    _ uploads: [UploadedFile], terms: GradingTerms, options: IntakeOptions, into gradebook: Gradebook
  ) throws -> IntakeReport {
    let labels = options.labels(for: terms.suite.week)
    let files = uploads.map { upload in
      var file = FoundFile(upload.path, labels: labels, isNamedDirectly: true)
      file.upload = upload
      return file
    }
    var intake = try ClassIntake(files, terms: terms, options: options, gradebook: gradebook)
    for index in files.indices { _ = try intake.takeBatch(index..<index + 1) }
    return intake.finishedReport
  }

  private var finishedReport: IntakeReport {
    var report = report
    report.remarks = owners.remarks + recorder.remarks + report.remarks
    return report
  }

  private init(_ found: [FoundFile], terms: GradingTerms, options: IntakeOptions, gradebook: Gradebook) throws
  {
    self.gradebook = gradebook
    self.options = options
    week = terms.suite.week
    rules = options.rules(of: week)
    scope = options.scope(in: week)
    opener = SubmissionOpener(
      for: terms.suite, course: options.course, accepting: options.settings.languages(of: terms.suite),
      isSandboxed: terms.isSandboxed)
    recorder = try SubmissionRecorder(gradebook, terms: terms, options: options)
    let enrolled = try gradebook.students()
    let removedStudents = try gradebook.removedStudents()
    let classTeams = try IntakeTeams(
      gradebook, roster: enrolled + removedStudents, in: options.assignments(in: terms.suite),
      usesRoster: options.updatesTeams)
    let hasPlatformNames = found.contains { !$0.name.readings.isEmpty }
    files = hasPlatformNames ? found.withPlatforms(StudentDirectory(classTeams.students)) : found
    removed = Set(removedStudents.map(\.id))
    let isOpen = try gradebook.hasNoRoster()
    let unlisted =
      isOpen ? Set(files.map(\.name.studentID)).subtracting(enrolled.map(\.id)).map { Student(id: $0) } : []
    let table = options.times?.matched(with: StudentDirectory(enrolled + removedStudents + unlisted))
    report.remarks = table?.remarks ?? []
    func withParticipant(_ student: Student) -> Student {
      var student = student
      if let participant = table?.participants[student.id] { student.otherIDs[.moodle] = participant }
      return student
    }
    students = enrolled.map(withParticipant)
    matcher = OwnerMatcher(
      directory: StudentDirectory(classTeams.students.map(withParticipant)), isOpenEnrollment: isOpen,
      allowsTeams: rules.allowsTeams,
      assignments: try gradebook.assignments(in: scope), participantNames: table?.participantNames ?? [:])
    var handedOut = try gradebook.handedOutStages()
    let contents = files.map { [opener, matcher] file -> FileOwners.Content? in
      guard file.canHoldCode,
        let sources = try? opener.sources(at: file.path, folder: matcher.assignment(of: file)?.folder)
      else { return nil }
      handedOut.formUnion(sources.providedStages)
      return FileOwners.Content(
        digest: sources.digest, label: sources.label, team: sources.form?.answers[.team],
        isStarter: sources.isStarter)
    }
    recorder.catchUp = try CatchUpLines(of: terms.suite, handedOut: handedOut)
    let authors = DeclaredAuthors(matcher: matcher, files: files, authors: contents.map { $0?.label.author })
    let submitters = authors.completing(matcher.submitters(of: files))
    clock = SubmissionClock(
      for: zip(files, submitters).filter(\.0.canHoldCode).map { ($0, $1.students.only) }, options: options,
      tableTimes: table?.times ?? [:], due: rules.due)
    owners = try FileOwners(
      scope: scope, authors: authors, senders: submitters, contents: contents, clock: clock,
      classTeams: classTeams,
      recorded: RecordedTeams(gradebook, scope: scope, lastNaming: classTeams.lastNaming),
      declared: DeclaredTeams(gradebook, scope: scope))
    declaredAssignment = DeclaredAssignment(options, renamings: try gradebook.renamings())
  }

  private var hasSeveralDeadlines: Bool {
    options.assignment == nil && (rules.hasStageDueDates || !options.settings.assignments.isEmpty)
  }

  /// Takes files that arrived together, and returns those that have owners.
  private mutating func takeBatch(_ indices: Range<Int>) throws -> [OwnedFile] {
    let outcome = try gradebook.inOneTransaction { try owners.decide(indices, &recorder) }
    report.remarks += outcome.remarks
    holds = outcome.holds.filter { !removed.isSuperset(of: $0.students) }
    refusals = []
    recorder.studentsWithNewWork = []
    var owned: [OwnedFile] = []
    for (index, ownership) in zip(indices, outcome.owners) {
      let file = files[index]
      let content = owners.contents[index]
      switch ownership {
      case .known(let owners, let basis) where file.canHoldCode || !matcher.isOpenEnrollment:
        let present = owners.filter { !removed.contains($0.id) }
        if present.isEmpty { skip(file, "its student was removed from the class") }
        let isDecided = matcher.assignment(of: file)?.isForOtherWork == false
        let conflict =
          isDecided || !file.canHoldCode ? nil : declaredAssignment.conflict(of: file, label: content?.label)
        owned += present.map {
          OwnedFile(
            file: file, student: $0, owners: present, basis: basis, conflict: conflict, content: content)
        }
      case .uncertain(let reason, let candidates) where file.canHoldCode:
        takeUnowned(file, kind: owners.hasKnownSender(at: index) ? .team : .owner, reason, candidates)
      case .ignored(let reason): skip(file, reason, isRemarkable: false)
      case .known, .uncertain: skipAttachment(file)
      }
    }
    for (_, own) in Dictionary(grouping: owned, by: \.student.id).sorted(by: { $0.key < $1.key }) {
      try take(withoutStarters(withoutOtherAssignments(own)))
    }
    try recordRefusals()
    try updateHolds(of: files[indices], owned, corrected: outcome.corrected)
    return owned
  }

  // MARK: One student's files

  private mutating func withoutStarters(_ own: [OwnedFile]) -> [OwnedFile] {
    guard own.contains(where: { $0.content?.isStarter == false }) else { return own }
    for owned in own where owned.content?.isStarter == true {
      skip(owned.file, "it is the untouched starter", of: owned)
    }
    return own.filter { $0.content?.isStarter != true }
  }

  /// Holds the files for other assignments, or skips them if the student has one for this assignment too.
  private mutating func withoutOtherAssignments(_ own: [OwnedFile]) -> [OwnedFile] {
    let rest = own.filter { $0.conflict == nil }
    let hasFitting = rest.contains(where: \.file.canHoldCode)
    for owned in own {
      guard let conflict = owned.conflict else { continue }
      if hasFitting {
        skip(owned.file, conflict, of: owned)
      } else {
        hold(owned, kind: .assignment, conflict)
      }
    }
    return hasFitting || rest.count == own.count ? rest : []
  }

  /// Takes the newest file that has the week's code.
  private mutating func take(_ own: [OwnedFile]) throws {
    guard !own.isEmpty else { return }
    var rest = own.filter(\.file.canHoldCode).sorted { isNewer($0.file, than: $1.file) == true }[...]
    let attachments = own.filter { !$0.file.canHoldCode }
    guard !rest.isEmpty else {
      guard !recorder.hasSubmission(from: own[0].student.id) else {
        for owned in attachments { skipAttachment(owned.file) }
        return
      }
      for owned in attachments {
        hold(owned, "it is not a folder or an archive, and the student submitted nothing else")
      }
      return
    }
    for owned in attachments { add(owned, problem: "ignored: it is not a folder or an archive") }
    var withoutCode: [(owned: OwnedFile, refusal: SubmissionRefusal)] = []
    while let newest = rest.popFirst() {
      switch open(newest.file) {
      case .failure(let refusal) where refusal.isMissingSources || refusal.isOtherWeek:
        withoutCode.append((newest, refusal))
        continue
      case .failure(let refusal):
        refusals.append((newest, refusal))
        for older in rest { try takeOlder(older, than: newest, isNeeded: true) }
      case .success(let sources):
        try take(newest, sources, before: rest)
      }
      for (owned, refusal) in withoutCode {
        skip(owned.file, "it \(refusal)", of: owned, isRemarkable: !isForOtherPart(refusal))
      }
      return
    }
    refusals += withoutCode
  }

  private mutating func take(
    _ newest: OwnedFile, _ sources: GradedSources, before older: ArraySlice<OwnedFile>
  ) throws {
    let rivals = older.filter { other in
      isNewer(newest.file, than: other.file) == nil
        && ((try? open(other.file).get().digest) ?? sources.digest) != sources.digest
    }
    guard rivals.isEmpty else {
      for owned in [newest] + rivals {
        hold(
          owned, kind: .order,
          "the student has \(rivals.count + 1) different files, and it is not known which is the newest")
      }
      return
    }
    let isSentAgain = older.contains { $0.content?.digest == sources.digest }
    for owned in older.reversed() {
      try takeOlder(
        owned, than: newest,
        isNeeded: rules.counts == .best || rules.hardStopSeconds != nil || hasSeveralDeadlines
          || !sources.providedStages.isEmpty || isSentAgain)
    }
    try record(newest, sources, at: clock.time(of: newest.file, owners: newest.owners))
  }

  /// - Parameter isNeeded: Whether an older submission can count: the best one does, or the newest may not.
  private mutating func takeOlder(_ older: OwnedFile, than newest: OwnedFile, isNeeded: Bool) throws {
    let time = clock.uploadTime(of: older.file) ?? clock.ownTime(of: older.file)
    let newestTime = clock.time(of: newest.file, owners: newest.owners)
    let isBefore =
      time.source == .canvasOnTime
      ? clock.ownTime(of: newest.file).source == .canvasLate : time.date < newestTime.date
    let owner = (newest.owners.count > 1 ? "the team of " : "") + older.student.id
    let reason = "\(owner) submitted \(newest.file.source) later"
    guard !time.source.isUncertain, isBefore, case .success(let sources) = open(older.file) else {
      // Canvas takes a teammate's feedback only as a reply to their own upload.
      if older.owners.count > 1, older.file.name.platform?.kind == .canvas,
        case .success(let sources) = open(older.file)
      {
        try recordOwners(of: older, digest: sources.digest)
      }
      return skip(older.file, reason, of: older)
    }
    guard !isNeeded else { return try record(older, sources, at: time) }
    // It is kept, and is graded if the newest turns out not to build.
    try store(older, sources, at: time)
    skip(older.file, reason, of: older)
  }

  /// Whether a file has another week of the same assignment, where it is graded.
  private func isForOtherPart(_ refusal: SubmissionRefusal) -> Bool {
    guard case .otherWeek(let other, _) = refusal.innermost else { return false }
    return options.assignment?.weeks.contains(other) ?? false
  }

  private func isNewer(_ file: FoundFile, than other: FoundFile) -> Bool? {
    clock.isNewer(file, than: other) { matcher.assignment(of: $0) != nil }
  }

  private func open(_ file: FoundFile) -> Opened {
    Result { () throws(SubmissionRefusal) in
      try opener.sources(at: file.path, folder: matcher.assignment(of: file)?.folder)
    }
  }

  // MARK: Results

  private mutating func record(_ owned: OwnedFile, _ sources: GradedSources, at time: ReceivedTime) throws {
    let submission = try store(owned, sources, at: time)
    report.received.append(submission)
    add(owned, time: ReceivedTime(of: submission), problem: nil)
  }

  @discardableResult private mutating func store(
    _ owned: OwnedFile, _ sources: GradedSources, at time: ReceivedTime
  ) throws -> Submission {
    try gradebook.inOneTransaction {
      let submission = try recorder.record(sources, from: owned.file, of: owned.student.id, at: time)
      try recordOwners(of: owned, digest: sources.digest)
      return submission
    }
  }

  private mutating func recordOwners(of owned: OwnedFile, digest: String) throws {
    recorder.forget(
      try owners.recorded.record(owned.owners, of: owned.file, digest: digest, basis: owned.basis))
  }

  private mutating func recordRefusals() throws {
    if report.received.isEmpty, refusals.count > 1, refusals[0].owned.file.upload == nil,
      refusals.allSatisfy(\.refusal.isOtherWeek)
    {
      throw GradebookError.refused(
        "every file \(refusals[0].refusal.innermost). Check the folder and \(scope.option). No submission was recorded for \(week)."
      )
    }
    // An interrupt also ends git, which must not make a bundle count as damaged.
    Interrupt.stopHereIfPending()
    for (owned, refusal) in refusals {
      let time = clock.time(of: owned.file, owners: owned.owners)
      report.refused.append(try recorder.record(refusal, from: owned.file, of: owned.student.id, at: time))
      if refusal.isCertain {
        report.remarks.append("\(owned.student.id) gets no points for \(owned.file.path): it \(refusal)")
        add(owned, time: time, problem: "refused: it \(refusal)")
      } else {
        hold(owned, "it \(refusal)", hasSeveralCopies: refusal.offersFolders)
      }
    }
  }

  private mutating func takeUnowned(
    _ file: FoundFile, kind: Hold.Kind, _ reason: String, _ candidates: [Student]
  ) {
    // Folders of pages or results may be beside the submissions.
    if candidates.isEmpty, file.name.platform == nil, case .failure(let refusal) = open(file),
      refusal.isMissingSources
    {
      return skip(file, "it matches no student and has none of the topic's code")
    }
    let students = candidates.map(\.id).filter { !removed.contains($0) }
    holds.append(
      Hold(
        scope: scope, file: file.key, path: file.path.absolutePath, kind: kind, reason: reason,
        students: students))
    report.rows.append(
      IntakeReport.Row(path: file.path, students: [], basis: nil, time: nil, problem: "held: \(reason)"))
  }

  private mutating func hold(
    _ owned: OwnedFile, kind: Hold.Kind = .content, _ reason: String, hasSeveralCopies: Bool = false
  ) {
    holds.append(
      Hold(
        scope: scope, file: owned.file.key, path: owned.file.path.absolutePath, kind: kind, reason: reason,
        students: owned.owners.map(\.id).sorted(), hasSeveralCopies: hasSeveralCopies))
    add(owned, problem: "held: \(reason)")
  }

  private mutating func skipAttachment(_ file: FoundFile) {
    // A gradebook, its settings and a roster may be beside the submissions.
    let known = [
      "csv", "xlsx", "yaml", "yml", "json", "sqlite", "sqlite-wal", "sqlite-shm", "sqlite-journal", "lock",
    ]
    guard !known.contains((file.path as NSString).pathExtension.lowercased()) else { return }
    skip(file, "a submission is a folder or an archive", isRemarkable: file.name.platform == nil)
  }

  private mutating func skip(
    _ file: FoundFile, _ reason: String, of owned: OwnedFile? = nil, isRemarkable: Bool = true
  ) {
    if isRemarkable { report.remarks.append("\(file.path) is not graded: \(reason)") }
    report.rows.append(
      IntakeReport.Row(
        path: file.path, students: owned.map { [$0.student.id] } ?? [], basis: owned?.basis.rawValue,
        time: nil,
        problem: "ignored: \(reason)"))
  }

  private mutating func add(_ owned: OwnedFile, time: ReceivedTime? = nil, problem: String?) {
    report.rows.append(
      IntakeReport.Row(
        path: owned.file.path, students: [owned.student.id], basis: owned.basis.rawValue, time: time,
        problem: problem))
  }

  private mutating func updateHolds(
    of files: ArraySlice<FoundFile>, _ owned: [OwnedFile], corrected: Set<String>
  ) throws {
    let paths = Set(files.map(\.path.absolutePath))
    let keys = Set(files.map(\.key) + files.map(\.contentKey) + files.compactMap(\.folderName))
    // Two uploads with the same content are two files, and not one that was renamed.
    let fingerprints = Set(
      files.filter { $0.upload == nil }.compactMap { FoundFile.fingerprint(inKey: $0.key) })
    let taken = Set(owned.filter { $0.conflict == nil }.map(\.file.key))
    try gradebook.replaceHolds(with: holds) { hold in
      // A file that was held in the wrong assignment has now been graded in its own.
      if hold.kind == .assignment, options.assignment != nil, taken.contains(hold.file) { return true }
      guard hold.scope.overlaps(scope) else { return false }
      let isRenamed = FoundFile.fingerprint(inKey: hold.file).map(fingerprints.contains) ?? false
      let isReplaced =
        [.content, .assignment].contains(hold.kind)
        && hold.students.allSatisfy(recorder.studentsWithNewWork.contains)
      return paths.contains(hold.path) || keys.contains(hold.file) || isRenamed || isReplaced
        || corrected.contains(hold.file)
    }
    let submitted = Set(owned.map(\.file.path.absolutePath) + holds.map(\.path))
    try gradebook.remember(submitted.map { InputFile(path: $0, kind: InputFile.submission) })
  }

  /// Learns Canvas ids from a download of the whole class, and says whose files it lacks.
  private mutating func reviewClass(after owned: [OwnedFile]) throws {
    try gradebook.enrol(
      matcher.students(
        students,
        withCanvasIDsFrom: owned.filter { $0.owners.count == 1 }.map { ($0.file, $0.student, $0.basis) }))
    let pending = Set(holds.flatMap(\.students))
    let missing = students.filter { !recorder.hasSubmission(from: $0.id) && !pending.contains($0.id) }
    if !missing.isEmpty {
      report.remarks.append(
        "no submission from \(missing.count.counted("student")): "
          + "\(missing.map(\.label).abbreviated(to: 20))")
    }
    report.rows.sort { ($0.path, $0.students.first ?? "") < ($1.path, $1.students.first ?? "") }
  }
}
