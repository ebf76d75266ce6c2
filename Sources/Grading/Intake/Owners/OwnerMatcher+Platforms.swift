import GradebookDatabase
import Rosters
import Submissions

/// Finds owners by the identifiers that platforms write into names.
extension OwnerMatcher {
  static let teamsNotAllowed: String =
    "it is a group's file, and the course does not allow teams (to allow them, set \"teams: yes\" in \(SettingsFile.name))"

  func canvasOwner(name: String, user: String, ownName: String, account: String) -> Ownership? {
    let byCanvasID = directory.students(.canvas, user).only
    let byID = directory.students(.id, user).filter { $0.otherIDs[.canvas] == nil }.only
    // A gradebook that began without a roster knows the student as "name_user".
    guard let student = byCanvasID ?? byID ?? directory.students(.id, account).only else { return nil }
    let basis: Ownership.Basis = byCanvasID == nil ? .id : .canvasID
    guard allowsTeams else {
      let team = directory.team(name)
      guard team.count > 1, team.contains(student) else { return .known([student], basis) }
      return .uncertain(
        reason: Self.teamsNotAllowed,
        candidates: team)
    }
    let mentioned = NameMentions(in: ownName, directory).byID
    if mentioned.count > 1, mentioned.contains(student) { return .known(mentioned, basis) }
    let isOwnName = (directory.students(named: name) + directory.students(namedLike: name)).contains(student)
    guard isOwnName || !student.team.isEmpty else {
      // Canvas names a group's file after the group, with the id of one member.
      return .uncertain(
        reason:
          "it may be the file of a group \"\(name)\" with \(student.label), who has no team in this assignment. "
          + "Add the teams with: lab gradebook roster TABLE --assignment NAME",
        candidates: [])
    }
    return .known([student], basis)
  }

  /// The students with the Canvas ids that their files revealed, which Canvas's import needs to tell namesakes apart.
  func students(_ students: [Student], withCanvasIDsFrom files: [(FoundFile, Student, Ownership.Basis)])
    -> [Student]
  {
    var users: [String: String] = [:]
    for (file, student, basis) in files {
      guard case .canvas(let name, let user, _, _, _) = file.name.platform else { continue }
      let isNamed = (directory.students(named: name) + directory.students(namedLike: name)).contains(student)
      if isNamed, basis == .hand || student.otherIDs[.canvas] == nil { users[student.id] = user }
    }
    let taken = Set(users.values)
    return students.map { student in
      var student = student
      student.otherIDs[.canvas] =
        users[student.id] ?? student.otherIDs[.canvas].flatMap { taken.contains($0) ? nil : $0 }
      return student
    }
  }

  /// The number alone proves nothing: in a group's folder it is the group's id, and the roster's may be from another assignment.
  func moodleOwner(name: String, participant: String) -> Ownership? {
    guard let student = directory.students(.moodle, participant).only else { return nil }
    let named = directory.students(named: name)
    guard named.isEmpty else { return named.contains(student) ? .known([student], .moodleID) : nil }
    guard directory.team(name).isEmpty else { return nil }
    let mentions = NameMentions(in: name, directory)
    let listed = StudentDirectory([Student(id: "", name: participantNames[participant] ?? "")])
    let isAnonymous = ["participant", "참가자", "참여자"].contains(name.lowercased())
    let fits =
      isAnonymous || !listed.students(named: name).isEmpty
      || (directory.students(namedLike: name) + mentions.byID + mentions.byLogin + mentions.byName).contains(
        student)
    return fits ? .known([student], .moodleID) : nil
  }

  /// The title and the username may both have underscores, so the longest ending that the roster has is taken.
  func blackboardOwner(titleAndUser: String) -> Ownership? {
    let parts = titleAndUser.split(separator: "_", omittingEmptySubsequences: false)
    for start in parts.indices.dropFirst() {
      let ending = parts[start...].joined(separator: "_")
      if let owner = owner(withUsername: ending) { return owner }
      let team = directory.team(ending)
      if !team.isEmpty { return owner(named: [], team: team, like: []) }
    }
    return nil
  }

  /// A username is a part of its own, or the first word of one: "alee Anna Lee".
  func brightspaceOwner(names: [String]) -> Ownership? {
    if let owner = names.lazy.compactMap(owner(withUsername:)).first { return owner }
    for name in names where directory.students(named: name).isEmpty && directory.team(name).isEmpty {
      let words = name.split(separator: " ").map(String.init)
      guard words.count > 1, let owner = owner(withUsername: words[0]), let student = owner.students.only
      else { continue }
      let named = directory.students(named: words.dropFirst().joined(separator: " "))
      // In "Anna Smith", the first word is a given name, even if it is the login of Anna Lee.
      if named.contains(student) || (named.isEmpty && words.count > 2)
        || (named.isEmpty && words[0].contains(where: \.isNumber))
      {
        return owner
      }
    }
    return nil
  }

  func owner(withUsername name: String) -> Ownership? {
    if let student = (directory.students(.id, name) + directory.students(.email, name)).uniqued().only {
      return .known([student], .id)
    }
    return directory.students(.login, name).only.map { .known([$0], .login) }
  }
}
