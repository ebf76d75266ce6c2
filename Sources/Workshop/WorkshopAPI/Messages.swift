import Foundation

/// What `lab join` sends.
package struct JoinRequest: Codable, Sendable {
  /// A participant's code or the room's, as it was typed.
  package let code: String
  /// The participant's name, which only the room's code needs.
  package let name: String?

  /// Creates the request.
  package init(code: String, name: String?) {
    self.code = code
    self.name = name
  }
}

/// What the server gives for a valid code.
package struct Admission: Codable, Sendable {
  /// The secret that identifies the participant in later requests.
  package let token: String
  /// The participant's id in the gradebook.
  package let student: String
  /// The participant's name.
  package let name: String
  /// The code that joins another folder as the same participant, if they came with the room's.
  package let personalCode: String?
  /// True for a new guest if another participant has the same name.
  package var hasNamesake: Bool?

  /// Creates the response.
  package init(token: String, student: String, name: String, personalCode: String?) {
    self.token = token
    self.student = student
    self.name = name
    self.personalCode = personalCode
  }
}

/// What the instructor has published to every participant.
package struct CourseUpdates: Codable, Sendable, Equatable {
  /// The public part of `course.yaml`; nil if the course has none.
  package let settings: String?
  /// The SHA-256 of each file of catch-up code, by its name.
  package let catchUp: [String: String]
  /// When this participant last got a reply; nil if never.
  package var replyMilliseconds: Int?
  /// The digest of the public part of each assigned exercise, by its name. The server never sends the exercise itself.
  package var exercises: [String: String] = [:]
  /// This participant's own due dates where those differ from the class's, in milliseconds since 1970, by assignment.
  package var dueMilliseconds: [String: Int] = [:]

  /// Creates the response.
  package init(settings: String?, catchUp: [String: String]) {
    self.settings = settings
    self.catchUp = catchUp
  }
}

/// The server's confirmation that it has stored a submission.
package struct Receipt: Codable, Sendable, Equatable {
  /// Counted over the whole class.
  package let number: Int64
  /// The week or assignment.
  package let work: String
  /// The server's time, in milliseconds since 1970.
  package let receivedMilliseconds: Int
  /// The SHA-256 of the archive.
  package let sha256: String

  /// Creates the receipt.
  package init(number: Int64, work: String, receivedMilliseconds: Int, sha256: String) {
    self.number = number
    self.work = work
    self.receivedMilliseconds = receivedMilliseconds
    self.sha256 = sha256
  }

  /// The server's time.
  package var received: Date { Date(timeIntervalSince1970: Double(receivedMilliseconds) / 1_000) }
}
