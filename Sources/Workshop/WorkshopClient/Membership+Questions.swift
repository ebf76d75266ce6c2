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

  /// Fetches the latest replies, which then count as shown.
  package func replies(timeoutSeconds: Int = 5) throws -> [Reply] {
    let answer = try connection(timeoutSeconds: timeoutSeconds).response(Replies.self, to: .replies)
    if !answer.isHandRaised { try? FileManager.default.removeItem(at: file(Self.expectingMarker)) }
    if let last = answer.replies.last {
      try? save(Data(String(last.sentMilliseconds).utf8), as: Self.seenFile)
    }
    return answer.replies
  }

  /// The replies that were not shown yet. There are none if the server does not answer quickly.
  package func newReplies() -> [Reply] {
    guard FileManager.default.fileExists(atPath: file(Self.expectingMarker).path) else { return [] }
    let seen = seenMilliseconds
    return ((try? replies(timeoutSeconds: 2)) ?? []).filter { $0.sentMilliseconds > seen }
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
    return "\n" + heading + Text(verbatim: ("\n" + Screen.harmless(text)).replacing("\n", with: "\n  "))
  }
}
