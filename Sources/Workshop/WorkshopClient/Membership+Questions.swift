import Foundation
import Localization
import Platform
import TerminalOutput
import WorkshopAPI

/// Asks for help, and fetches the replies.
extension Membership {
  /// Only while this file exists do commands wait for the server to ask for replies.
  private static let expectingMarker: String = "expecting-reply"
  /// Has the time of the last reply that was shown.
  private static let seenFile: String = "seen-reply"

  /// Raises the participant's hand.
  package func raiseHand(question: String) throws {
    try connection().send(.raiseHand, body: .message(Question(text: question)))
    try? save(Data(), as: Self.expectingMarker)
  }

  /// Raises the participant's hand, and sends their work.
  package func raiseHand(sharing draft: SharingDraft) throws {
    // curl limits the length of an option.
    let name = "shared-\(CurrentProcess.id).json"
    try save(draft.body, as: name)
    defer { try? FileManager.default.removeItem(at: file(name)) }
    try connection(timeoutSeconds: WorkshopProtocol.uploadSeconds).send(
      .share, body: .file(file(name), type: "application/json"))
    try save(Data(), as: Self.expectingMarker)
  }

  /// Lowers the participant's hand.
  package func lowerHand() throws { try connection().send(.lowerHand) }

  /// Fetches the latest replies.
  package func replies() throws -> [Reply] { try connection().response(Replies.self, to: .replies).replies }

  /// The replies that are not marked as seen. There are none if the server does not answer quickly.
  package func newReplies() -> [Reply] {
    guard FileManager.default.fileExists(atPath: file(Self.expectingMarker).path),
      let answer = try? connection(timeoutSeconds: 2).response(Replies.self, to: .replies)
    else { return [] }
    let new = answer.replies.filter { $0.sentMilliseconds > seenMilliseconds }
    if new.isEmpty, !answer.isHandRaised {
      try? FileManager.default.removeItem(at: file(Self.expectingMarker))
    }
    return new
  }

  /// Notes that the participant has been shown these replies.
  package func markSeen(_ replies: [Reply]) {
    if let last = replies.last { try? save(Data(String(last.sentMilliseconds).utf8), as: Self.seenFile) }
  }

  /// Makes the next command fetch a reply that came after the hand went down, or to a question from another folder.
  func expectReply(sentAt milliseconds: Int?) throws {
    if let milliseconds, milliseconds > seenMilliseconds { try save(Data(), as: Self.expectingMarker) }
  }

  private var seenMilliseconds: Int {
    (try? String(contentsOf: file(Self.seenFile), encoding: .utf8)).flatMap { Int($0) } ?? 0
  }
}

extension Reply {
  /// The reply with its heading, for a terminal.
  package func notice(on stream: Screen.Stream) -> Text {
    let heading = Screen.paint("Reply from \(Screen.harmless(assistant)):", .yellow, on: stream)
    let lines = Screen.harmless(text).components(separatedBy: "\n").map {
      Screen.wrapped(Text(verbatim: "  " + $0), on: stream)
    }
    return "\n" + ([heading] + lines).joined(by: "\n")
  }
}
