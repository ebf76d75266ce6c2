import LabKit

/// The types of one program's values. A part is nil if the program has no such values.
package final class Contract {
  /// In an exercise, it precedes a message that the contract does not declare.
  static let ownMessageTag: UInt8 = 0

  package let request: Form?
  package let reply: Form?
  package let output: Form?
  package let status: Form?
  /// The messages that checks and provided nodes can read. Any other is the node's own.
  package let message: Form?
  let isExercise: Bool
  /// Whether the node reports a Raft log.
  let hasLog: Bool
  /// Whether the node replicates a `Ledger`, and gets snapshots of it.
  let compacts: Bool

  private init(_ program: JSON, definitions: JSON?) {
    func form(_ part: String) -> Form? {
      program["properties"]?[part].map { Form($0, definitions: definitions) }
    }
    request = form("request")
    reply = form("reply")
    output = form("output")
    status = form("status")
    message = form("message")
    isExercise = program["x-exercise"] != nil
    hasLog = program["x-log"] != nil
    compacts = program["x-compacts"] != nil
  }

  /// The contracts in a unit's JSON Schema, by the names of their programs.
  package static func all(in schema: JSON) -> [String: Contract] {
    guard let programs = schema["properties"] else { return [:] }
    return programs.members.reduce(into: [:]) {
      $0[$1.key.string ?? ""] = Contract($1.value, definitions: schema["$defs"])
    }
  }

  /// The form of a message with this name, if the contract declares it.
  func form(ofMessage name: JSON) -> Form? {
    guard case .union(let cases) = message else { return nil }
    return cases.contains { name.equals($0.name) } ? message : nil
  }

  /// Writes a message as JSON.
  func read(message bytes: [UInt8], to json: inout JSONWriter) throws(WireError) {
    guard isExercise else {
      json.bytes += bytes
      return
    }
    guard bytes.first != Self.ownMessageTag else {
      json.bytes += bytes.dropFirst()
      return
    }
    guard let message else { throw .malformed(what: "message", offset: 0) }
    var wire = WireReader(bytes)
    try message.read(&wire, to: &json)
  }
}
