import LabKit

/// A snapshot and the entries after it, persisted as one value.
struct Log: Hashable, Codable, Sendable {
  let snapshot: Snapshot
  private var entries: [LogEntry] = []
  /// The indices of the entries that change the members, in order.
  private var changes: [Int] = []

  init(_ snapshot: Snapshot, entries: [LogEntry] = []) {
    self.snapshot = snapshot
    for entry in entries { append(entry) }
  }

  var lastIndex: Int { snapshot.index + entries.count }
  var lastTerm: Int { entries.last?.term ?? snapshot.term }
  var lastChangeIndex: Int { changes.last ?? snapshot.index }

  func entry(at index: Int) -> LogEntry? {
    index > snapshot.index && index <= lastIndex ? entries[index - snapshot.index - 1] : nil
  }

  func term(at index: Int) -> Int? { index == snapshot.index ? snapshot.term : entry(at: index)?.term }

  func members(at index: Int) -> [NodeID] {
    guard !changes.isEmpty, let change = changes.last(where: { $0 <= index }) else { return snapshot.members }
    return entry(at: change)?.members ?? snapshot.members
  }

  func slice(from index: Int, limit: Int = .max) -> [LogEntry] {
    Array(entries[(index - snapshot.index - 1)...].prefix(limit))
  }

  /// The highest index at or below `index` whose term is at most `term`. A compacted entry counts as term 0.
  func findConflict(from index: Int, term: Int) -> (index: Int, term: Int) {
    var index = index
    while let found = self.term(at: index), found > term { index -= 1 }
    return (index, self.term(at: index) ?? 0)
  }

  mutating func append(_ entry: LogEntry) {
    entries.append(entry)
    if entry.members != nil { changes.append(lastIndex) }
  }

  mutating func truncate(after index: Int) {
    entries.removeLast(lastIndex - index)
    changes.removeAll { $0 > index }
  }
}
