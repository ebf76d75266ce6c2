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
  mutating func decide(_ indices: Range<Int>, _ recorder: inout SubmissionRecorder) throws -> Outcome {
    let now = Date()
    let declarations = try indices.map { index in
      try declaration(at: index, now: now).map { try declared.record($0) }
    }
    var named: [String: Set<String>] = [:]
    for (index, declaration) in zip(indices, declarations)
    where files[index].canHoldCode && declaration?.isBlank != true {
      for student in matcher.withTeammates(senders[index]).students {
        named[student.id, default: []].formUnion(declaration?.teammates ?? [])
      }
    }
    var outcome = Outcome()
    for file in declarations.compactMap(\.self).flatMap(declared.files(affectedBy:))
    where matcher.assignments[file.file] == nil {
      if !recorded.owners(of: file).isEmpty, declared.correction(of: file) != nil {
        outcome.corrected.insert(file.file)
      }
      let accepted = teammates(of: file, namedInBatch: named, recorder).accepted
      try recorder.share(file, with: recorded.add(accepted.map(\.id), to: file))
    }
    for (index, declaration) in zip(indices, declarations) {
      var owner = matcher.withTeammates(senders[index])
      if case .known(let students, let basis) = owner, basis != .hand, let declaration {
        let teammates = teammates(of: declaration, namedInBatch: named, recorder)
        owner = .known(students + teammates.accepted, basis)
        if classTeams.lastNaming != nil, !teammates.accepted.isEmpty {
          outcome.remarks.append(
            "\(files[index].path) also counts for \(teammates.accepted.map(\.label).abbreviated()), whom its form names. "
              + "To change that: lab gradebook assign")
        }
        outcome.remarks += teammates.declined.map {
          "\(files[index].path) names \($0.label) as a teammate, who has other work or another team, so it does not "
            + "count for them. To change that: lab gradebook assign"
        }
      }
      if hasTeams {
        owner = recorded.owners(
          of: files[index], digest: contents[index]?.digest, today: classTeams.checked(owner),
          matcher.directory)
      }
      owner = authors.checked(owner, at: index, declaration)
      outcome.owners.append(owner)
      if let declaration, let hold = hold(for: declaration, of: files[index], owner, recorder) {
        outcome.holds.append(hold)
      }
    }
    return outcome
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

  /// - Parameter named: For the owners of the files that are being read, whom those files name.
  private func teammates(
    of file: FileDeclaration, namedInBatch named: [String: Set<String>], _ recorder: SubmissionRecorder
  )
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
      return named[other.id].map { !$0.isDisjoint(with: owners) }
        ?? declared.isFree(other, toJoin: owners, recorder)
    }
    return (accepted, others.filter { !accepted.contains($0) })
  }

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
