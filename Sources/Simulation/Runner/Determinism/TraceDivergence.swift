import Localization

/// Where two traces of one seed part.
public struct TraceDivergence: Sendable, Hashable, TextConvertible {
  /// What the node was handling when the traces parted, or nil if they part at their first record.
  public let handler: TraceText.Line?
  /// The last record that both have, if it is not the handler's own event.
  public let lastCommon: TraceText.Line?
  /// What each of the two has next, the nearest first; nothing for one that has ended.
  public let first: [TraceText.Line]
  public let second: [TraceText.Line]
  /// How the two runs are called.
  public let firstName: Text
  public let secondName: Text
  /// What precedes `text` in the failure's message: the likely cause, and what to do about it.
  public package(set) var introduction: Text = ""
  /// What follows `text` in the message, which may be nothing.
  public package(set) var advice: Text = ""
  private static let mostLines = 8

  /// Finds the first record in which two traces differ; nil if there is none.
  ///
  /// - Throws: A `WireError` if a trace is damaged.
  public init?(
    between first: [UInt8], named firstName: Text = "first", and second: [UInt8],
    named secondName: Text = "second", of scenario: Scenario? = nil
  ) throws {
    self.firstName = firstName
    self.secondName = secondName
    let (left, right) = (
      try TraceText.records(first, of: scenario), try TraceText.records(second, of: scenario)
    )
    let common = zip(left, right).prefix { $0 == $1 }.count
    guard common < max(left.count, right.count) else { return nil }
    handler = left[..<common].last { $0.isEvent }
    lastCommon = common > 0 && !left[common - 1].isEvent ? left[common - 1] : nil
    self.first = Array(left[common...].prefix(Self.mostLines))
    self.second = Array(right[common...].prefix(Self.mostLines))
  }

  /// In words, a line each: the handler, the last common record, and what each run did next.
  public var text: Text {
    let width = max(firstName.english.count, secondName.english.count, 4) + 1
    func row(_ name: Text, _ line: TraceText.Line?) -> Text {
      let label: Text = "  \(name):\(String(repeating: " ", count: width - name.english.count))"
      guard let line else { return label + "nothing more" }
      let record = line.text.mappingValues { String($0.prefix(160)) }
      return label + (line.isEvent ? "\(record) at \(line.time)" : record)
    }
    var rows = [place]
    if let lastCommon { rows.append(row("both", lastCommon)) }
    rows.append(row(firstName, first.first))
    rows.append(row(secondName, second.first))
    return rows.joined(by: "\n")
  }

  /// When they part, and what was handled then.
  public var place: Text {
    handler.map { "They diverge at \($0.time), after: \($0.text)" } ?? "They diverge at the first event."
  }
}
