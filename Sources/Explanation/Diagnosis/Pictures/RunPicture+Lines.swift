import LabKit
import Runner

/// The student's lines that the handlers of a run executed.
extension RunPicture {
  /// The lines of one handler. Its rows refer to the run's `statements`.
  public struct HandlerLines: Codable, Sendable, Hashable {
    /// How the record ends.
    public let end: ExecutedLines.End
    /// In the order in which they began.
    public let rows: [ExecutedLines.Row]
    /// The request, or a message that was sent before the first event.
    public let input: String?
    /// The changes of the node's fields, in order.
    @Unstored package var writes: [FieldWrite]? = nil
  }

  /// A change of one part of a node's fields.
  package struct FieldWrite: Sendable {
    /// An index into the handler's rows.
    package let row: Int
    let keys: [String]
    /// Such as "raft/node.py:31".
    let source: String
  }

  /// Adds handlers' lines to a run, and keeps each statement once.
  struct StatementTable {
    private(set) var statements: [ExecutedLines.Statement] = []
    private var indices: [ExecutedLines.Statement: Int] = [:]

    mutating func add(_ lines: ExecutedLines, keepsInput: Bool) -> HandlerLines {
      let numbers = lines.statements.map { statement in
        if let known = indices[statement] { return known }
        indices[statement] = statements.count
        statements.append(statement)
        return statements.count - 1
      }
      var input: String?
      let rows = lines.rows.map { row in
        var row = row
        if lines.statements[row.statement].kind == .call, let value = row.result.take() {
          input = input ?? value
        }
        row.statement = numbers[row.statement]
        return row
      }
      var added = HandlerLines(end: lines.end, rows: rows, input: keepsInput ? input : nil)
      added.writes = lines.writes.map {
        FieldWrite(row: $0.row, keys: $0.keys, source: statements[rows[$0.row].statement].source)
      }
      return added
    }
  }

  /// The run without the student's code, for other people to see.
  package var withoutCode: RunPicture {
    var run = self
    run.statements = nil
    for event in events.indices { run.events[event].lines = nil }
    return run
  }

  /// Which of the student's handlers runs at an event, counted from 1; nil if there is none.
  ///
  /// - Parameter number: The event's number in the diagram that this trace will have.
  package static func ownHandler(atEvent number: Int, trace: [UInt8], about facts: RunFacts) throws -> Int? {
    var handlers: [Int?] = []
    var latest: [Int: Int] = [:]
    var count = 0
    try read(
      trace, limit: facts.recordCount ?? .max,
      each: { event in
        let record = event.record
        guard record.isPictured else { return }
        if let node = record.handlingNode, !facts.isGiven(node) {
          count += 1
          latest[node] = count
          handlers.append(count)
        } else if case .continued(let node) = record {
          handlers.append(latest[node])
        } else {
          handlers.append(nil)
        }
      })
    let shown = Array(handlers.suffix(maxEvents))
    return number > 0 && number <= shown.count ? shown[number - 1] : nil
  }
}

extension ExecutedLines.Statement {
  /// Such as "raft/node.py:31".
  package var source: String { "\(file):\(line)" }
}

extension RunPicture.Event {
  /// What screens, commands and pages call this event.
  package var number: Int { id + 1 }

  /// The line that last wrote a part of the node's fields in this handler, if that was recorded.
  package func source(ofField path: FieldPath) -> String? {
    lines?.writes?.last { zip($0.keys, path.keys).allSatisfy(==) }?.source
  }

  /// The line that last persisted a part of the disk in this event.
  package func source(ofDisk path: FieldPath) -> String? {
    let persist = effects.last { $0.kind == .persist && $0.label == path.keys.first }
    guard let source = persist?.callers?.first ?? persist?.source, !source.hasPrefix("LabKit/") else {
      return nil
    }
    return source
  }

  /// The row in which the exception began that ended the handler.
  package var raisingRow: ExecutedLines.Row? {
    lines?.end == .raised ? lines?.rows.last { $0.raises == true } : nil
  }
}
