import Foundation
import GradebookDatabase
import Rosters
import Settings
import Submissions

/// Decides whose each file is. An id outranks a name, and what is not certain is left to the instructor.
struct OwnerMatcher {
  /// The class, with the students who were removed from it.
  let directory: StudentDirectory
  /// Whether there is no roster, so that each file's name is a student.
  let isOpenEnrollment: Bool
  let allowsTeams: Bool
  let assignments: [String: FileAssignment]
  /// The names in this assignment's Moodle worksheet, by participant number.
  let participantNames: [String: String]

  func assignment(of file: FoundFile) -> FileAssignment? {
    assignments[file.keyInFolder] ?? assignments[file.contentKey]
      ?? file.folderName.flatMap { assignments[$0.precomposedStringWithCanonicalMapping] }
  }

  /// The owners of files that were downloaded together, without their teammates. Each file is evidence about the others.
  func submitters(of files: [FoundFile]) -> [Ownership] {
    let byID = files.map(ownerByID)
    var evidence = Evidence()
    for (file, owner) in zip(files, byID) {
      guard case .known(let students, let basis) = owner else { continue }
      evidence.identified.formUnion(students.map(\.id))
      if let account = file.name.platform?.account, let student = students.only {
        evidence.accounts[student.id] = account
      }
      if case .canvas(let name, _, _, _, _) = file.name.platform, basis == .id {
        evidence.idsAreCanvasIDs =
          evidence.idsAreCanvasIDs || directory.students(named: name).contains(students[0])
      }
    }
    let owners = zip(files, byID).map { $1 ?? ownerByName($0, evidence) }
    return withoutMistypedIDs(withoutRivals(owners, files), files)
  }

  /// What the files with an id say about the rest.
  private struct Evidence {
    /// The students who have a file with their id.
    var identified: Set<String> = []
    /// Their accounts on the platform.
    var accounts: [String: String] = [:]
    /// Whether the roster's ids are Canvas's, so that a file with another Canvas id is a stranger's.
    var idsAreCanvasIDs = false
  }

  // MARK: By id

  private func ownerByID(_ file: FoundFile) -> Ownership? {
    if let assignment = assignment(of: file) {
      guard !assignment.students.isEmpty else {
        return .ignored(reason: "it was not assigned to any student")
      }
      return .known(assignment.students.map(directory.student(withID:)), .hand)
    }
    if let sender = file.upload?.sender { return .known([directory.student(withID: sender)], .token) }
    if let submitters = file.gradescope?.students, !submitters.isEmpty { return owners(among: submitters) }
    guard !file.name.isAnonymous else {
      return .uncertain(
        reason:
          "Canvas hid its student, because the assignment is graded anonymously. Turn that off, or post the grades, "
          + "and download the submissions again",
        candidates: [])
    }
    guard !isOpenEnrollment else { return .known([Student(id: file.name.studentID)], .fileName) }
    for id in file.name.ids {
      if let student = (directory.students(.id, id) + directory.students(.email, id)).uniqued().only {
        return .known([student], .id)
      }
    }
    switch file.name.platform {
    case .canvas(let name, let user, let attachment, _, let ownName):
      // "raft_20271001_20271002_final" only looks like a name from Canvas.
      let ids = directory.students(.id, user) + directory.students(.id, "\(attachment)")
      if ids.count == 2, ids[0] != ids[1], !directory.students(named: name).contains(ids[0]),
        directory.students(.canvas, user).isEmpty
      {
        break
      }
      return canvasOwner(name: name, user: user, ownName: ownName, account: file.name.studentID)
    case .moodle(let name, let participant, _):
      if let student = directory.students(.id, file.name.studentID).only { return .known([student], .id) }
      return moodleOwner(name: name, participant: participant)
    case .blackboard(let text, _): return blackboardOwner(titleAndUser: text)
    case .brightspace(_, let names, _): return brightspaceOwner(names: names)
    case nil: break
    }
    for id in file.name.ids {
      if let student = directory.students(.login, id).only,
        directory.students(named: id).allSatisfy({ $0 == student })
      {
        return .known([student], .login)
      }
    }
    let mentions = NameMentions(in: file.name.stem, directory)
    let students = (mentions.byID + mentions.byNumber).uniqued()
    guard !students.isEmpty else { return nil }
    if students.count > 1, !allowsTeams || mentions.byNumber.count > 1 {
      let advice =
        allowsTeams
        ? ""
        : ", and the course does not allow teams (to allow them, set \"teams: yes\" in "
          + "\(SettingsFile.name))"
      return .uncertain(reason: "its name has the ids of several students\(advice)", candidates: students)
    }
    if let unknown = mentions.unknownID, allowsTeams, unknown.count == students[0].id.count, !unknown.isDate {
      return .uncertain(
        reason: "\(unknown) in its name may be a teammate's mistyped id", candidates: students)
    }
    return .known(students, mentions.byID.isEmpty ? .idWithoutZeros : .id)
  }

  private func owners(among submitters: [Student]) -> Ownership {
    guard !isOpenEnrollment else { return .known(submitters.filter { !$0.id.isEmpty }, .gradescope) }
    let found = submitters.map(directory.student(describedBy:))
    guard let stranger = zip(submitters, found).first(where: { $1 == nil })?.0 else {
      return .known(found.compactMap { $0 }.uniqued(), .gradescope)
    }
    let named = zip(submitters, found).flatMap { $1.map { [$0] } ?? directory.students(named: $0.name) }
    // Without an id or an address on both sides, the name is all that there is to compare.
    if named.count == submitters.count, named.allSatisfy({ found.contains($0) || $0.email.isEmpty }),
      stranger.id == stranger.email
    {
      return .known(named.uniqued(), .name)
    }
    return .uncertain(
      reason: "Gradescope's submitter \(stranger.label) is not on the roster", candidates: named.uniqued())
  }

  // MARK: By name

  private func ownerByName(_ file: FoundFile, _ evidence: Evidence) -> Ownership {
    switch file.name.platform {
    case .canvas(let name, let user, _, _, let ownName):
      func isPossible(_ student: Student) -> Bool {
        student.otherIDs[.canvas] == nil && evidence.accounts[student.id] ?? user == user
      }
      var named = directory.students(named: name).filter(isPossible)
      let mentioned = NameMentions(in: ownName, directory).byID.filter(isPossible)
      if named.count > 1, let student = mentioned.only, named.contains(student) { named = [student] }
      if evidence.idsAreCanvasIDs || named.isEmpty && (!allowsTeams || directory.team(name).isEmpty) {
        let likely = named + directory.students(namedLike: name).filter(isPossible) + mentioned
        return .uncertain(reason: "no student has the Canvas id \(user)", candidates: likely.uniqued())
      }
      return owner(named: named, team: directory.team(name), like: [])
    case .moodle(let name, let participant, _):
      let named = directory.students(named: name).filter {
        evidence.accounts[$0.id] ?? participant == participant
      }
      if named.isEmpty, case let team = directory.team(name), !team.isEmpty {
        return owner(named: [], team: team, like: [])
      }
      // Many sites put the university's id into the full name, and a group's name before it.
      let mentions = NameMentions(in: name, directory)
      if named.isEmpty, let student = mentions.byID.only { return .known([student], .id) }
      let like =
        directory.students(namedLike: name) + mentions.byName
        + directory.students(.moodle, participant)
      return owner(named: named, team: [], like: like.filter { !evidence.identified.contains($0.id) })
    case .blackboard:
      return .uncertain(
        reason: "no student has the username in its name. Add a roster with a column \"Username\"",
        candidates: [])
    case .brightspace(_, let names, _):
      let named = names.flatMap(directory.students(named:))
      // The roster may not have the username that stands before a name.
      let afterUsername = names.map { $0.split(separator: " ").dropFirst() }.filter { $0.count > 1 }
        .flatMap { directory.students(named: $0.joined(separator: " ")) }
      return owner(
        named: named.uniqued(),
        team: names.lazy.map(directory.team).first { !$0.isEmpty } ?? [],
        like: names.flatMap(directory.students(namedLike:)) + afterUsername)
    case nil:
      let mentions = NameMentions(in: file.name.stem, directory)
      let named = (mentions.byLogin.isEmpty ? mentions.byName : mentions.byLogin).uniqued()
      if let unknown = mentions.unknownID, !unknown.isDate, mentions.byLogin.isEmpty {
        return .uncertain(
          reason: "no student has the id \(unknown)",
          candidates: named.filter { !evidence.identified.contains($0.id) })
      }
      if !mentions.byLogin.isEmpty, let student = named.only { return .known([student], .login) }
      let like = mentions.byChance + directory.students(namedLike: file.name.studentID)
      return owner(named: named, team: mentions.byTeam, like: like)
    }
  }

  func owner(named: [Student], team: [Student], like: [Student]) -> Ownership {
    if let student = named.only { return .known([student], .name) }
    guard named.isEmpty else {
      return .uncertain(reason: "its name is ambiguous: it matches several students", candidates: named)
    }
    if allowsTeams, Set(team.map(\.team)).count == 1 { return .known(team.uniqued(), .team) }
    if !allowsTeams, !team.isEmpty { return .uncertain(reason: Self.teamsNotAllowed, candidates: team) }
    return .uncertain(
      reason: "no student on the roster matches its name", candidates: (team + like).uniqued())
  }

  // MARK: Files together

  /// Files from different accounts cannot all be one student's, even if that student alone fits their names.
  private func withoutRivals(_ owners: [Ownership], _ files: [FoundFile]) -> [Ownership] {
    func claim(_ owner: Ownership, _ file: FoundFile) -> (student: Student, account: String)? {
      guard case .known(let students, let basis) = owner, let student = students.only else { return nil }
      if basis == .name || file.name.platform?.kind == .blackboard && basis != .hand,
        let account = file.name.platform?.account
      {
        return (student, account)
      }
      // "raft-lab-john" and "raft-lab-big-john" both end in the login "john".
      let isPartOfName = basis == .login && file.isClone
      return isPartOfName ? (student, file.name.stem.lowercased()) : nil
    }
    let claims = zip(owners, files).map(claim)
    let accounts = Dictionary(claims.compactMap { $0.map { ($0.student.id, Set([$0.account])) } }) {
      $0.union($1)
    }
    return zip(owners, claims).map { owner, claim in
      guard let claim, accounts[claim.student.id, default: []].count > 1 else { return owner }
      return .uncertain(
        reason: "its name is ambiguous: files from several accounts match one student",
        candidates: [claim.student])
    }
  }

  /// An id outranks a name. But a file with one student's id and another's name must not replace the first one's own.
  private func withoutMistypedIDs(_ owners: [Ownership], _ files: [FoundFile]) -> [Ownership] {
    let counts = Dictionary(
      zip(owners, files).filter(\.1.canHoldCode).flatMap { $0.0.students.map { ($0.id, 1) } },
      uniquingKeysWith: +)
    return zip(owners, files).map { owner, file in
      guard file.name.platform == nil, case .known(let students, .id) = owner, let student = students.only,
        counts[student.id, default: 0] > 1
      else { return owner }
      let named = NameMentions(in: file.name.stem, directory).byName
      guard !named.isEmpty, !named.contains(student) else { return owner }
      return .uncertain(
        reason: "it has the id of \(student.label), who has another file, and the name of another student",
        candidates: named)
    }
  }

  func withTeammates(_ owner: Ownership) -> Ownership {
    guard allowsTeams, case .known(let students, let basis) = owner, basis != .hand else { return owner }
    return .known((students + students.flatMap { directory.team($0.team) }).uniqued(), basis)
  }
}

extension String {
  /// Whether these digits are a date of the last year, such as "20261220", which students put into file names.
  fileprivate var isDate: Bool {
    guard count == 8, let date = try? TypedDate.parse(self, in: .gmt) else { return false }
    return (-366 * 86_400...2 * 86_400).contains(date.timeIntervalSinceNow)
  }
}
