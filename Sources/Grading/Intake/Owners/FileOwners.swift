import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Rosters
import SharedRecords
import Submissions

/// Finds everyone that a file counts for: its sender, their team in the assignment, and the teammates that its form names.
struct FileOwners {
  /// What a readable file says about itself.
  struct Content {
    let digest: String
    let label: SubmissionLabel
    let team: String?
    let isStarter: Bool
  }

  /// The outcome for files that arrived together.
  struct Outcome {
    /// For each of the files.
    var owners: [Ownership] = []
    /// Files with a mistake in their form. They are recorded too, so that they keep their time when it is corrected.
    var holds: [Hold] = []
    /// The keys of the earlier files whose mistake is now corrected.
    var corrected: Set<String> = []
    var remarks: [String] = []
  }

  /// The files that arrived together. It does not change while their owners are decided.
  private struct Batch {
    var files: [(index: Int, declaration: FileDeclaration?)] = []
    /// For each student with work in the batch, whom that work names.
    var teammatesNamedBy: [String: Set<String>] = [:]
  }

  let scope: Scope
  let authors: DeclaredAuthors
  /// For each of the files.
  let senders: [Ownership]
  let contents: [Content?]
  let clock: SubmissionClock
  let classTeams: IntakeTeams
  var recorded: RecordedTeams
  var declared: DeclaredTeams

  private var matcher: OwnerMatcher { authors.matcher }
  private var files: [FoundFile] { authors.files }
  private var hasTeams: Bool { matcher.allowsTeams && !matcher.isOpenEnrollment }

  /// Says which files did not go to today's teams.
  var remarks: [String] {
    hasTeams ? recorded.remarks + classTeams.remarks(about: senders.map(matcher.withTeammates)) : []
  }

  /// Decides about files that arrived together, and gives earlier files to the teammates that these confirm.
  ///
  /// Invariant: every file gets exactly one ownership, and a form only adds owners. It never removes the sender or their team,
  /// and never overrides the instructor. All forms of the batch are recorded before any is applied, so whether a teammate has
  /// agreed does not depend on the order of the files.
  mutating func decide(_ indices: Range<Int>, _ recorder: inout SubmissionRecorder) throws -> Outcome {
    let batch = try recordForms(of: indices)
    var outcome = Outcome()
    outcome.corrected = try shareEarlierFiles(confirmedBy: batch, &recorder)
    for (index, declaration) in batch.files {
      let claim = claim(toFileAt: index, declaration, in: batch, recorder)
      let owner = checked(claim.owner, at: index, declaration)
      outcome.owners.append(owner)
      outcome.remarks += claim.remarks
      if let declaration, let hold = hold(for: declaration, of: files[index], owner, recorder) {
        outcome.holds.append(hold)
      }
    }
    precondition(outcome.owners.count == indices.count)
    return outcome
  }

  private mutating func recordForms(of indices: Range<Int>) throws -> Batch {
    let now = Date()
    var batch = Batch()
    for index in indices {
      let declaration = try declaration(at: index, now: now).map { try declared.record($0) }
      batch.files.append((index, declaration))
      let isWork = files[index].canHoldCode && declaration?.isBlank != true
      guard isWork else { continue }
      for student in matcher.withTeammates(senders[index]).students {
        batch.teammatesNamedBy[student.id, default: []].formUnion(declaration?.teammates ?? [])
      }
    }
    return batch
  }

  /// Rule 1: an earlier file also counts for a teammate who has now agreed, unless the instructor assigned it.
  ///
  /// - Returns: The keys of the earlier files whose forms the batch corrects.
  private mutating func shareEarlierFiles(confirmedBy batch: Batch, _ recorder: inout SubmissionRecorder)
    throws -> Set<String>
  {
    var corrected: Set<String> = []
    for file in batch.files.compactMap(\.declaration).flatMap(declared.files(affectedBy:)) {
      let isAssignedByHand = matcher.assignments[file.file] != nil
      if isAssignedByHand { continue }
      let isRecorded = !recorded.owners(of: file).isEmpty
      if isRecorded, declared.correction(of: file) != nil { corrected.insert(file.file) }
      let accepted = teammates(of: file, in: batch, recorder).accepted
      try recorder.share(file, with: recorded.add(accepted.map(\.id), to: file))
    }
    return corrected
  }

  /// Rule 2: a file counts for its sender's team, and for the teammates on its form who have agreed or are free.
  private func claim(
    toFileAt index: Int, _ declaration: FileDeclaration?, in batch: Batch, _ recorder: SubmissionRecorder
  ) -> (owner: Ownership, remarks: [String]) {
    let team = matcher.withTeammates(senders[index])
    guard case .known(let students, let basis) = team, basis != .hand, let declaration else {
      return (team, [])
    }
    let teammates = teammates(of: declaration, in: batch, recorder)
    var remarks: [String] = []
    if classTeams.lastNaming != nil, !teammates.accepted.isEmpty {
      remarks.append(
        "\(files[index].path) also counts for \(teammates.accepted.map(\.label).abbreviated()), whom its form names. "
          + "To change that: lab gradebook assign")
    }
    remarks += teammates.declined.map {
      "\(files[index].path) names \($0.label) as a teammate, who has other work or another team, so it does not "
        + "count for them. To change that: lab gradebook assign"
    }
    return (.known(students + teammates.accepted, basis), remarks)
  }

  /// Rule 3: a file that was graded before keeps the team that it had then. An ambiguous team or author leaves it to the instructor.
  private mutating func checked(_ claimed: Ownership, at index: Int, _ declaration: FileDeclaration?)
    -> Ownership
  {
    var owner = claimed
    if hasTeams {
      owner = recorded.owners(
        of: files[index], digest: contents[index]?.digest, today: classTeams.checked(claimed),
        matcher.directory)
    }
    return authors.checked(owner, at: index, declaration)
  }

  /// Whether a file's sender is certain, although whom it counts for is not.
  func hasKnownSender(at index: Int) -> Bool {
    files[index].hasAuthenticatedSender && !senders[index].students.isEmpty
  }

  private func declaration(at index: Int, now: Date) -> FileDeclaration? {
    guard let content = contents[index], case .known(let students, let basis) = senders[index] else {
      return nil
    }
    let time = clock.time(of: files[index], owners: students)
    var declaration = FileDeclaration(
      scope: scope, file: files[index].key, source: files[index].source, digest: content.digest,
      milliseconds: time.isExact ? time.milliseconds : now.milliseconds, senders: Set(students.map(\.id)))
    declaration.isStarter = content.isStarter
    guard basis != .hand, !matcher.isOpenEnrollment else { return declaration }

    let members = matcher.directory.members(in: hasTeams ? content.team ?? "" : "")
    declaration.teammates = Set(members.known.map(\.id)).subtracting(declaration.senders)
    declaration.unknownTeammate = members.unknown.first.map { String($0.prefix(40)) }
    guard let author = authors.author(at: index), !students.contains(author) else { return declaration }
    // A team shares one form, with one member's id at the top and the others under "Team".
    let isSharedForm = members.known.contains(where: students.contains)
    if isSharedForm {
      declaration.teammates.insert(author.id)
    } else if !matcher.withTeammates(senders[index]).students.contains(author) {
      declaration.otherAuthor = author.id
    }
    return declaration
  }

  private func teammates(of file: FileDeclaration, in batch: Batch, _ recorder: SubmissionRecorder)
    -> (accepted: [Student], declined: [Student])
  {
    let ids = hasTeams ? declared.teammates(namedBy: file) : []
    guard !ids.isEmpty else { return ([], []) }
    let owners = matcher.withTeammates(.known(file.senders.map(matcher.directory.student(withID:)), .id))
      .students.map(\.id)
    let others = ids.subtracting(owners).sorted().map(matcher.directory.student(withID:))
    let accepted = others.filter { other in
      // Work that a teammate sends later does not take this file from them.
      if TeamName.mayMeanNone(other.team), recorded.owners(of: file).contains(other.id) { return true }
      if declared.newestFile(of: other.id, namesAnyOf: owners) { return true }
      return batch.teammatesNamedBy[other.id].map { !$0.isDisjoint(with: owners) }
        ?? declared.isFree(other, toJoin: owners, recorder)
    }
    return (accepted, others.filter { !accepted.contains($0) })
  }

  /// Rule 4: a file is held while its form names an unknown teammate, or an author who is not among its owners.
  private func hold(
    for declaration: FileDeclaration, of file: FoundFile, _ owner: Ownership, _ recorder: SubmissionRecorder
  ) -> Hold? {
    guard case .known(let owners, let basis) = owner, declared.correction(of: declaration) == nil else {
      return nil
    }
    func hold(_ kind: Hold.Kind, _ reason: String, _ students: [Student]) -> Hold {
      Hold(
        scope: scope, file: file.key, path: file.path.absolutePath, kind: kind, reason: reason,
        students: students.map(\.id))
    }
    if let name = declaration.unknownTeammate {
      return hold(
        .owner, "its \(SubmissionForm.fileName) names the teammate \"\(name)\", who is not on the roster",
        owners)
    }
    guard basis != .formerTeam, let author = declaration.otherAuthor.map(matcher.directory.student(withID:)),
      !owners.contains(author)
    else { return nil }
    // A typed id must not block the grade of a classmate who has their own work.
    let others = recorder.hasSubmission(from: author.id) ? [] : [author]
    return hold(.team, DeclaredAuthors.reason(from: owners, naming: author), owners + others)
  }
}
