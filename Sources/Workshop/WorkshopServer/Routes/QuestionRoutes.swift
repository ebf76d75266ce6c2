import Foundation
import HTTPSupport
import Platform
import TerminalOutput
import WorkshopAPI

/// Shared work, and what assistants do with a question. The router has checked who is asking.
struct QuestionRoutes: Sendable {
  /// What the board sends to take a question, and with a text to reply.
  private struct AssistantMessage: Decodable {
    let assistant: String
    let text: String?
  }

  /// What the board shows when a question is opened.
  private struct Details: Encodable {
    let screen: String?
    let sources: [String: String]
    let isEdited: Bool
    let hasDiagram: Bool
    let replies: [Reply]
  }

  let store: WorkshopStore
  /// The code of the board's language.
  let language: String

  func share(_ request: WebRequest, from participant: Participant, at time: Date) throws {
    let work = try request.decoded(SharedWork.self, maxBytes: WorkshopProtocol.maxUploadBytes)
    guard work.isWithinLimits else { throw Refusal.tooMuchToShare }
    try store.raiseHand(of: participant, question: work.question.asOneLine(), sharing: work, at: time)
  }

  func replies(to student: String) throws -> Replies {
    // In this order, a client that stops asking because the hand is down has all replies from before that.
    let isHandRaised = try store.activities(of: student)[student]?.hand != nil
    return Replies(try store.replies(to: student), isHandRaised: isHandRaised)
  }

  func take(_ request: WebRequest) throws {
    guard try store.takeQuestion(of: request.parameter("student"), by: assistant(of: request)) else {
      throw Refusal.notWaiting
    }
  }

  func reply(_ request: WebRequest, at time: Date) throws {
    let student = try request.parameter("student")
    guard let text = try request.decoded(AssistantMessage.self).text, !text.allSatisfy(\.isWhitespace) else {
      throw Refusal.malformed
    }
    guard text.unicodeScalars.count <= WorkshopProtocol.maxReplyLength else { throw Refusal.replyTooLong }
    guard try !store.activities(of: student).isEmpty else { throw Refusal.notFound }
    try store.addReply(
      Self.plain(text).trimmingCharacters(in: .newlines), to: student, by: assistant(of: request), at: time)
  }

  func details(of student: String) throws -> WebResponse {
    let work = try store.sharedWork(of: student)
    return .json(
      Details(
        screen: work?.screen.map(Self.plain), sources: work?.sources.mapValues(Self.plain) ?? [:],
        isEdited: work?.isEdited ?? false, hasDiagram: work?.diagram != nil,
        replies: try store.replies(to: student)))
  }

  /// The page goes into JSON, so that only the board shows it, in a sandboxed frame.
  func diagram(of student: String) throws -> WebResponse {
    guard let diagram = try store.sharedWork(of: student)?.diagram else { throw Refusal.notFound }
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("lab-diagram-\(UUID())")
    try Data(diagram.utf8).writePrivately(to: file)
    defer { try? FileManager.default.removeItem(at: file) }
    // The drawing code trusts its numbers, so a forged diagram could crash this process or keep it busy.
    let limits = [
      "env", "SWIFT_BACKTRACE=enable=no", "prlimit", "--cpu=10", "--as=\(2 << 30)", "--core=0", "--",
    ]
    guard
      let page = try? Tool.output(
        of: limits + [CurrentProcess.executable.path, "draw-shared", file.path, language])
    else {
      throw Refusal.malformed
    }
    return .json(["page": page])
  }

  private func assistant(of request: WebRequest) throws -> String {
    let name = try request.decoded(AssistantMessage.self).assistant.asOneLine()
    guard !name.isEmpty else { throw Refusal.malformed }
    return name
  }

  /// Without characters that control a terminal or the direction of writing.
  private static func plain(_ text: String) -> String {
    Screen.harmless(text.replacing("\r\n", with: "\n").replacing("\t", with: "    "))
  }
}
