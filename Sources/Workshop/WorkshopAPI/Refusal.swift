import Localization

/// Why the server does not do what was asked. The client translates the message.
package struct Refusal: Error, Sendable {
  /// The body of the response.
  package struct Body: Codable, Sendable {
    /// The message in English.
    package let error: String
    /// The message as a template; nil if the HTTP server itself refused.
    package let message: Text?
  }

  /// The HTTP status.
  package let status: Int
  /// What is wrong, and what to do.
  package let message: Text

  /// The body of the response.
  package var body: Body { Body(error: message.english, message: message) }

  private init(_ status: Int, _ message: Text) {
    self.status = status
    self.message = message
  }

  /// The code is nobody's.
  package static let wrongCode: Refusal = Refusal(
    403, "this code is not valid. Check it for typos, or ask your instructor for your code")
  /// Too many wrong codes have come.
  package static let tooManyGuesses: Refusal = Refusal(
    429, "too many wrong codes came from your network. Try again in a minute")
  /// The room's code came without a name.
  package static let nameNeeded: Refusal = Refusal(
    400, "this code is for the whole room, so add your name to the command: --name \"Your Name\"")
  /// The room's code has admitted as many people as it may.
  package static let roomIsFull: Refusal = Refusal(403, "the room is full. Ask your instructor for a code")
  /// The token is missing, unknown, or of another kind than the route needs.
  package static let notJoined: Refusal = Refusal(
    401,
    "this folder's token is no longer valid, for example because your code was replaced. Ask your instructor, and use lab join again"
  )
  /// The token is not the instructor's.
  package static let notInstructor: Refusal = Refusal(401, "open the whole address that lab serve printed")
  /// The client speaks an earlier version of the protocol.
  package static let oldClient: Refusal = Refusal(
    426, "your lab is too old for this server. Install the one from your instructor")
  /// The client speaks a later version of the protocol.
  package static let oldServer: Refusal = Refusal(
    426, "your lab is newer than the server's. Install the one from your instructor")
  /// The body or the query is not what the route takes.
  package static let malformed: Refusal = Refusal(400, "the server cannot read this request")
  /// There is no such page or file for this participant.
  package static let notFound: Refusal = Refusal(404, "the server has no such file for you")
  /// The participant has no receipt with that number.
  package static let noSuchReceipt: Refusal = Refusal(
    404, "you have no receipt with this number. See: lab status")
  /// A name or a question is too long.
  package static let textTooLong: Refusal = Refusal(
    400, "use at most \(WorkshopProtocol.maxTextLength) characters")
  /// A reply is too long.
  package static let replyTooLong: Refusal = Refusal(
    400, "use at most \(WorkshopProtocol.maxReplyLength) characters")
  /// Shared work is over a limit.
  package static let tooMuchToShare: Refusal = Refusal(
    413,
    "you can share at most \(SharedWork.maxFiles) files, \(SharedWork.maxLines) lines and 1 MiB. Ask without --share"
  )
  /// Another assistant was faster, or the hand is down.
  package static let notWaiting: Refusal = Refusal(409, "this question is already taken or closed")
  /// The server cannot read or write its files, for example on a full disk.
  package static let cannotStore: Refusal = Refusal(
    507, "the server cannot read or write its files, and stored nothing. Tell your instructor, and try again")

  /// The course has no such week or assignment with stages.
  package static func unknownWork(_ name: String) -> Refusal {
    Refusal(422, "the course has no topic or assignment \"\(name)\" to hand in. See: lab status")
  }

  /// The archive cannot be graded.
  package static func unreadable(_ reason: Text) -> Refusal { Refusal(422, reason) }

  /// The participant has sent far more in the last hour than can be graded.
  package static func tooManySubmissions(limit: Int, minutesLeft: Int) -> Refusal {
    Refusal(
      429,
      "you have sent this work \(limit) times within an hour. Your last receipt counts, and you can send again in \(minutesLeft) min"
    )
  }
}
