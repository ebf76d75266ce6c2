import Foundation

/// The part of a file's name that a learning platform wrote. What follows it is the student's own.
package enum PlatformName: Equatable {
  /// "leeanna_LATE_12345_67890_week1": a student's or group's name, a user id, an attachment id, the student's file name.
  case canvas(name: String, user: String, attachment: Int, isLate: Bool, ownName: String)
  /// "Anna Lee_12345_assignsubmission_file": a name and a participant number, or a group's name and id, and the kind of submission.
  case moodle(name: String, participant: String, isFile: Bool)
  /// "Raft_alee_attempt_2026-10-05-22-10-11": the assignment's title joined to a username or a group's name, and the time.
  case blackboard(titleAndUser: String, time: String)
  /// "35244-46138 - Anna Lee - Oct 5, 2026 919 PM": Brightspace's own user id, names or usernames, and the time.
  case brightspace(user: String, names: [String], time: String)

  /// The platforms.
  package enum Kind: CaseIterable { case canvas, moodle, blackboard, brightspace }

  /// The platform that wrote it.
  package var kind: Kind {
    switch self {
    case .canvas: .canvas
    case .moodle: .moodle
    case .blackboard: .blackboard
    case .brightspace: .brightspace
    }
  }

  /// What is the same in all files of one student or group.
  package var account: String {
    switch self {
    case .canvas(_, let user, _, _, _), .moodle(_, let user, _), .blackboard(let user, _),
      .brightspace(let user, _, _):
      user
    }
  }

  /// The time of the submission, if the platform writes it.
  package var time: String? {
    switch self {
    case .blackboard(_, let time), .brightspace(_, _, let time): time
    case .canvas, .moodle: nil
    }
  }

  /// Every way to read a name, ordered by where the platform's part ends. The student's part comes last, so it can add only later ones.
  static func readings(of stem: String) -> [PlatformName] {
    let parts = stem.split(separator: "_", omittingEmptySubsequences: false).map(String.init)
    return [brightspace(stem)].compactMap { $0 }
      + parts.indices.dropFirst().compactMap {
        blackboard(parts, $0) ?? moodle(parts, $0) ?? canvas(parts, $0)
      }
  }

  private static func isNumber(_ text: String) -> Bool {
    !text.isEmpty && text.allSatisfy { $0.isASCII && $0.isNumber }
  }

  private static func canvas(_ parts: [String], _ index: Int) -> PlatformName? {
    guard index + 2 < parts.count, isNumber(parts[index]), isNumber(parts[index + 1]) else { return nil }
    let isLate = index > 1 && parts[index - 1].lowercased() == "late"
    return .canvas(
      name: parts[..<(isLate ? index - 1 : index)].joined(separator: "_"), user: parts[index],
      attachment: Int(parts[index + 1]) ?? 0, isLate: isLate,
      ownName: parts[(index + 2)...].joined(separator: "_"))
  }

  private static func moodle(_ parts: [String], _ index: Int) -> PlatformName? {
    guard index + 1 < parts.count, parts[index] == "assignsubmission" else { return nil }
    // The default group has no id.
    let hasNumber = index > 1 && isNumber(parts[index - 1])
    return .moodle(
      name: parts[..<(hasNumber ? index - 1 : index)].joined(separator: "_"),
      participant: hasNumber ? parts[index - 1] : "", isFile: parts[index + 1] == "file")
  }

  /// The word "attempt" is in the site's language.
  private static func blackboard(_ parts: [String], _ index: Int) -> PlatformName? {
    guard index > 1, index + 1 < parts.count, parts[index + 1].utf8.count == 19,
      parts[index].allSatisfy(\.isLetter),
      parts[index + 1].wholeMatch(of: /20[0-9]{2}(?:-[0-9]{2}){5}/) != nil
    else { return nil }
    let stamp = parts[index + 1]
    return .blackboard(
      titleAndUser: parts[..<index].joined(separator: "_"),
      time: "\(stamp.prefix(10)) \(stamp.suffix(8).replacing("-", with: ":"))")
  }

  /// A file's name cannot have a colon, so Brightspace leaves it out of the time.
  private static func brightspace(_ stem: String) -> PlatformName? {
    let parts = stem.components(separatedBy: " - ")
    guard parts.count > 2, let ids = parts[0].wholeMatch(of: /([0-9]+)-[0-9]+/) else { return nil }
    let form = /(.*20[0-9]{2}.*?)\s([0-9]{1,2})[:_.h]?([0-9]{2})(\s*\D{0,8})/
    for index in 2..<min(parts.count, 5) {
      guard let date = parts[index].wholeMatch(of: form) else { continue }
      return .brightspace(
        user: String(ids.1), names: Array(parts[1..<index]), time: "\(date.1) \(date.2):\(date.3)\(date.4)")
    }
    return nil
  }
}
