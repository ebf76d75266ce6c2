import LabKit
import Localization

/// A call of one of the student's functions.
public struct StudentCall: Sendable, Equatable {
  package let function: String
  /// "Sources/Raft/Raft.swift:57"
  package let place: String
  /// The source line, if the program has reported it.
  fileprivate var code: String = ""

  package static let maxShown: Int = 4

  /// Creates a call of a function at a place.
  package init(function: String, place: String) {
    self.function = function
    self.place = place
  }

  /// The first calls of a stack, each on a line of its own above its code.
  package static func list(_ stack: [StudentCall], limit: Int = maxShown) -> Text {
    let lines = stack.prefix(limit).flatMap {
      ["  \($0.function), \($0.place)"] + ($0.code.isEmpty ? [] : ["    " + $0.code])
    }
    return Text(verbatim: lines.joined(separator: "\n"))
  }
}

/// An exception that a node's code did not catch. The program reports it, so it is not trusted.
struct UncaughtException {
  static let frameTag: UInt8 = 34
  private static let maxCalls: Int = 8

  /// "KeyError: 'n2'"
  let summary: Text
  /// Innermost first.
  private(set) var stack: [StudentCall] = []

  init(frame: ArraySlice<UInt8>, sourceFolder: String) throws {
    var reader = WireReader(frame.dropFirst())
    summary = ProgramMessage.argument(try reader.raw())
    var calls: [StudentCall] = []
    for _ in 0..<(try reader.count()) {
      let function = ProgramMessage.argument(try reader.raw()).english
      let file = ProgramMessage.argument(try reader.raw()).english
      calls.append(StudentCall(function: function, place: "\(sourceFolder)\(file):\(try reader.integer())"))
    }
    for index in calls.indices where !reader.isAtEnd {
      calls[index].code = ProgramMessage.argument(try reader.raw()).english
    }
    // A recursion would fill the list.
    for call in calls where stack.count < Self.maxCalls && !stack.contains(call) { stack.append(call) }
  }

  /// - Parameter reason: The library's own message, if the library raised the exception.
  func trouble(_ place: Text, isInHandler: Bool, reason: Text?) -> ProgramTrouble {
    var message: Text =
      reason.map { "lab stopped the node \(place): \($0)" }
      ?? "the node raised an exception \(place): \(summary)"
    if !isInHandler {
      message =
        reason.map { "lab stopped your code \(place): \($0)" }
        ?? "your code raised an exception \(place): \(summary)"
    }
    if !stack.isEmpty {
      message +=
        "\nTraceback (most recent call last):\n" + StudentCall.list(stack.reversed(), limit: Self.maxCalls)
    }
    return ProgramTrouble(outcome: .crashed, message: message, trapLocation: stack.first?.place)
  }

  /// The same for a program behind the bridge, whose language need not have exceptions.
  func failure(_ place: Text) -> ProgramTrouble {
    let calls: [Text] = stack.isEmpty ? [] : ["It was running:\n" + StudentCall.list(stack)]
    let message: Text = (["the node failed \(place): \(summary)"] + calls).joined(by: "\n")
    return ProgramTrouble(outcome: .crashed, message: message, trapLocation: stack.first?.place)
  }
}
