/// What `lab ask` sends.
package struct Question: Codable, Sendable {
  /// What the participant wrote; may be empty.
  package let text: String

  /// Creates the request.
  package init(text: String) { self.text = text }
}

/// What `lab ask --share` sends. All of it is text or data, which the server never runs or serves as a page.
package struct SharedWork: Codable, Sendable {
  /// The most source files that the server takes.
  package static let maxFiles: Int = 200
  /// The most lines that the screen and the sources may have together, because a browser must show them.
  package static let maxLines: Int = 20_000

  /// What the participant wrote; may be empty.
  package let question: String
  /// The text of each source file, by its path in the course folder.
  package let sources: [String: String]
  /// The last failure or build error, as the terminal showed it.
  package var screen: String?
  /// The JSON of the failing run's `RunPicture`, from which the server draws the diagram.
  package var diagram: String?
  /// Whether the sources were edited after that failure.
  package var isEdited: Bool = false

  /// Creates a question without a failure.
  package init(question: String, sources: [String: String]) {
    self.question = question
    self.sources = sources
  }

  /// Whether it has at most `maxFiles` and `maxLines`.
  package var isWithinLimits: Bool {
    let lines = (sources.values + [screen ?? ""]).map { $0.utf8.count { $0 == UInt8(ascii: "\n") } }
    return sources.count <= Self.maxFiles && lines.reduce(0, +) <= Self.maxLines
  }
}

/// An assistant's answer to a participant.
package struct Reply: Codable, Sendable, Equatable {
  /// The name that the assistant gave.
  package let assistant: String
  /// The answer, which may have several lines.
  package let text: String
  /// The server's time, in milliseconds since 1970. It rises with each reply to a participant.
  package let sentMilliseconds: Int

  /// Creates a reply.
  package init(assistant: String, text: String, sentMilliseconds: Int) {
    self.assistant = assistant
    self.text = text
    self.sentMilliseconds = sentMilliseconds
  }
}

/// A participant's latest replies.
package struct Replies: Codable, Sendable {
  /// The oldest first.
  package let replies: [Reply]
  /// Whether the participant still waits for help.
  package let isHandRaised: Bool

  /// Creates the response.
  package init(_ replies: [Reply], isHandRaised: Bool) {
    self.replies = replies
    self.isHandRaised = isHandRaised
  }
}
