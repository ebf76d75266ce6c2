/// A student of the class, as the roster has them.
public struct Student: Sendable, Hashable, Codable {
  /// A system in which a student has an id of its own.
  public enum IDKind: String, Sendable, CaseIterable, Codable, CodingKeyRepresentable {
    case university, canvas, moodle, login, github
    /// The id before `lab gradebook rename`, which older files may still have.
    case former
  }

  public var id: String
  public var name: String
  public var email: String
  public var section: String
  /// The student's ids in other systems.
  public var otherIDs: [IDKind: String]
  /// The name of the student's team; empty if there is none.
  public var team: String

  public init(
    id: String, name: String = "", email: String = "", section: String = "", otherIDs: [IDKind: String] = [:],
    team: String = ""
  ) {
    self.id = id
    self.name = name
    self.email = email
    self.section = section
    self.otherIDs = otherIDs
    self.team = team
  }

  /// What the id of a person who joined `lab serve` with the room's code begins with.
  package static let guestPrefix: String = "guest-"

  /// The id and the name, for messages: "20260001 Ana Lee".
  public var label: String { name.isEmpty ? id : "\(id) \(name)" }
}
