import LabKit

/// One thing that a handler asked for, with its values in the wire format.
package struct Effect {
  package enum Action {
    case send(kind: String, body: [UInt8], to: [Int])
    case setTimer(String, microseconds: Int)
    case cancelTimer(String)
    case persist(key: String, value: ArraySlice<UInt8>)
    case reply([UInt8], client: Int, operation: Int)
    case output([UInt8])
  }

  /// About 140 years, which leaves the engine's sums far from overflowing.
  private static let maxTimerMilliseconds: Double = 0x1p42
  private static let notation: String = ["send", "timer", "cancel", "persist", "reply", "output"]
    .map { "{\"\($0)\": …}" }.joined(separator: " | ")

  package let action: Action
  let stack: [SourceCall]

  init(_ effect: JSON, contract: Contract) throws(Mismatch) {
    action = try Self.action(effect, contract)
    stack = SourceCall.stack(in: effect)
  }

  private static func action(_ effect: JSON, _ contract: Contract) throws(Mismatch) -> Action {
    if let message = effect["send"] {
      try effect.requireObject(keys: ["send", "to", "stack"], #"{"send": …, "to": …}"#)
      return try send(message, to: try effect.read("to", as: receiversNotation, receivers), contract)
    }
    if effect["timer"] != nil {
      try effect.requireObject(keys: ["timer", "after_ms", "stack"], #"{"timer": …, "after_ms": …}"#)
      return .setTimer(
        try effect.read("timer", as: "string", \.string),
        microseconds: try effect.read("after_ms", as: "number (≤ 2^42)", microseconds))
    }
    if effect["cancel"] != nil {
      try effect.requireObject(keys: ["cancel", "stack"], #"{"cancel": …}"#)
      return .cancelTimer(try effect.read("cancel", as: "string", \.string))
    }
    if effect["persist"] != nil {
      try effect.requireObject(keys: ["persist", "value", "stack"], #"{"persist": …, "value": …}"#)
      return .persist(
        key: try effect.read("persist", as: "string", \.string),
        value: try effect.read("value", as: "JSON", \.source))
    }
    if let reply = effect["reply"] {
      try effect.requireObject(keys: ["reply", "to", "stack"], #"{"reply": …, "to": …}"#)
      let token = try effect.read("to", as: #""c1#1""#, token)
      let body = try encoded(reply, as: contract.reply, under: "reply")
      return .reply(body, client: token.client, operation: token.operation)
    }
    guard let output = effect["output"] else { throw Mismatch(effect, isNot: notation) }
    try effect.requireObject(keys: ["output", "stack"], #"{"output": …}"#)
    return .output(try encoded(output, as: contract.output, under: "output"))
  }

  private static func send(_ message: JSON, to receivers: [Int], _ contract: Contract) throws(Mismatch)
    -> Action
  {
    guard let name = message.onlyMember?.key, let kind = name.string else {
      throw Mismatch(message, isNot: #"{"Name": …}"#).under("send")
    }
    if let form = contract.form(ofMessage: name) {
      return .send(kind: kind, body: try encoded(message, as: form, under: "send"), to: receivers)
    }
    return .send(
      kind: kind, body: (contract.isExercise ? [Contract.ownMessageTag] : []) + message.source, to: receivers)
  }

  private static func encoded(_ value: JSON, as form: Form?, under key: String) throws(Mismatch) -> [UInt8] {
    guard let form else { throw Mismatch(.unused).under(key) }
    var wire = WireWriter()
    do { try form.write(value, to: &wire) } catch { throw error.under(key) }
    return wire.bytes
  }

  private static let receiversNotation: String = #""n1" | ["n1", …]"#

  private static func receivers(in value: JSON) -> [Int]? {
    guard value.kind == .array else { return value.node.map { [$0] } }
    var nodes: [Int] = []
    for element in value.parts {
      guard let node = element.node else { return nil }
      nodes.append(node)
    }
    return nodes
  }

  private static func microseconds(in value: JSON) -> Int? {
    guard let milliseconds = value.double, abs(milliseconds) <= maxTimerMilliseconds else { return nil }
    let rounded = Int((milliseconds * 1_000).rounded())
    // A timer for the rounding error that is left of a deadline must let time pass.
    return milliseconds > 0 ? max(1, rounded) : rounded
  }

  /// Reads "c3#1".
  private static func token(in value: JSON) -> (client: Int, operation: Int)? {
    guard let text = value.stringBytes, text.first == UInt8(ascii: "c"),
      let mark = text.firstIndex(of: UInt8(ascii: "#")), let client = Int(decimal: text[..<mark].dropFirst()),
      let operation = Int(decimal: text[mark...].dropFirst())
    else { return nil }
    return (client, operation)
  }
}
