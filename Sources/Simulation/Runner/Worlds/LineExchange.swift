import LabKit
import Localization
import Platform

/// The event that the bridge sent to a student's program last, and what it has read of the answer.
struct LineExchange {
  static let frameTag: UInt8 = 38
  /// The bridge exits with its child's code, as a shell reports it.
  static let codeOfKilledChild: Int32 = 128 + Signal.kill.number

  private let event: Text
  private let answer: Text?

  init(frame: ArraySlice<UInt8>) throws {
    func line(_ bytes: ArraySlice<UInt8>) -> Text {
      let text = String(decoding: bytes.last == UInt8(ascii: "\n") ? bytes.dropLast() : bytes, as: UTF8.self)
      // A screen wraps lines only at spaces.
      return Text(fromProgram: text.replacing(",\"", with: ", \""))
    }
    var reader = WireReader(frame.dropFirst())
    event = line(try reader.raw())
    let received = try reader.raw()
    answer = received.isEmpty ? nil : line(received)
  }

  /// A message with both lines below it.
  func explained(_ message: Text) -> Text {
    let lines: [Text?] = [message, "The event: \(event)", answer.map { "The answer: \($0)" }]
    return lines.compactMap(\.self).joined(by: "\n")
  }

  /// - Parameter report: What the program wrote to standard error, as its language reads it.
  func exit(code: Int32, _ place: Text, report: (text: Text, place: String?)) -> ProgramTrouble {
    var message = explained("the program exited with code \(code) \(place), and did not answer")
    if !report.text.english.isEmpty { message += "\n" + "Its standard error has:" + "\n" + report.text }
    return ProgramTrouble(outcome: .exited, message: message, trapLocation: report.place)
  }

  /// The program waits, and uses no processor time.
  func silence(_ place: Text, diagnosis: Text?) -> ProgramTrouble {
    let message: Text =
      answer == nil
      ? "the program has not answered, and is waiting \(place). Write one line for every event, and flush standard output."
      : "the answer has no newline, and the program is waiting \(place). End the line, and flush standard output."
    return ProgramTrouble(outcome: .hung, message: explained(message), diagnosis: diagnosis)
  }
}
