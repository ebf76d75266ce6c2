@_spi(Foreign) import LabKit

/// Why an answer is refused. Each literal here has an entry in `lab`'s message catalog.
extension HostMessage {
  init(_ mismatch: Mismatch) {
    let path = mismatch.path
    self =
      switch mismatch.problem {
      case .wrongType(let expected, let seen): "in its answer, \(path) is \(seen), but must be: \(expected)"
      case .missing(let expected): "its answer lacks \(path), which must be: \(expected)"
      case .unknownKey(let expected): "its answer has the unknown key \(path). Expected: \(expected)"
      case .unused: "its answer has \(path), but this node's contract has no such effect"
      }
  }

  static func notJSON(column: Int) -> HostMessage {
    "its answer is not a JSON object, from byte \(column) on. Print anything else to standard error."
  }

  static var secondLine: HostMessage {
    "it wrote more than one line. Answer each event with one line, and print anything else to standard error."
  }

  static func lineTooLong(mebibytes: Int) -> HostMessage {
    "its answer is longer than the limit of \(mebibytes) MiB"
  }

  static func effectsTooLarge(mebibytes: Int) -> HostMessage {
    "the effects of one handler exceed the limit of \(mebibytes) MiB"
  }

  static func wrongEntryCount(_ count: Int, first: Int, last: Int) -> HostMessage {
    "its answer's log has \(count) entries, but must have those from index \(first) to \(last)"
  }

  static func invalidSnapshot(index: Int) -> HostMessage {
    "the snapshot that it restored up to index \(index) is not valid. Output exactly the bytes that it got for compaction."
  }
}
