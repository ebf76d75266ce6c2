import Foundation
import Platform

/// What a shared server needs to know about a class. Its setup script reads this as `class.json`.
package struct ServerClass: Encodable {
  /// A week that each course folder starts with.
  package struct Week: Encodable {
    let name: String
    /// The id of its programming language.
    let programmingLanguage: String

    /// Creates a week in the programming language with this id.
    package init(_ name: String, programmingLanguage: String) {
      self.name = name
      self.programmingLanguage = programmingLanguage
    }
  }

  /// A person who logs in with their id as the user name, and their join code as the password.
  package struct Participant: Encodable {
    let id: String
    let code: String

    /// Creates a participant.
    package init(id: String, code: String) {
      self.id = id
      self.code = code
    }
  }

  /// Where `lab serve` listens by default.
  package static let defaultJoinURL: String = "http://127.0.0.1:8700"

  let joinURL: String
  /// The code of the handouts' language.
  let language: String
  let weeks: [Week]
  let participants: [Participant]

  /// Creates the data. Throws if participants could not reach `joinURL`.
  package init(joinURL: String, language: String, weeks: [Week], participants: [Participant])
    throws(UsageError)
  {
    guard let url = URLComponents(string: joinURL), ["http", "https"].contains(url.scheme),
      let host = url.host, !host.isEmpty, (1...65_535).contains(url.port ?? 80),
      url.user == nil, url.query == nil, url.fragment == nil
    else {
      throw UsageError(
        "--join-url: \"\(joinURL)\" is not an address of lab serve. Write it like \(Self.defaultJoinURL)")
    }
    self.joinURL = joinURL
    self.language = language
    self.weeks = weeks
    self.participants = participants
  }
}
