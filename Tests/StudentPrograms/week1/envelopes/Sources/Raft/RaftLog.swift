import LabKit

public struct Snapshot: Hashable, Codable, Sendable {
  var index = 0
  var term = 0
  var data: [UInt8] = []
  var members: [NodeID]
}

/// The log, indexed from 1: a snapshot and the entries after it.
struct RaftLog: Hashable, Codable, Sendable {
  private(set) var snapshot: Snapshot
  private var entries: [LogEntry] = []

  init(snapshot: Snapshot) { self.snapshot = snapshot }

  var firstIndex: Int { snapshot.index + 1 }
  var lastIndex: Int { snapshot.index + entries.count }
  var lastTerm: Int { entries.last?.term ?? snapshot.term }

  subscript(index: Int) -> LogEntry? {
    index >= firstIndex && index <= lastIndex ? entries[index - firstIndex] : nil
  }

  func term(at index: Int) -> Int? { index == snapshot.index ? snapshot.term : self[index]?.term }

  func slice(from index: Int, limit: Int) -> [LogEntry] {
    Array(entries[(index - firstIndex)...].prefix(limit))
  }

  /// The latest configuration at or below `index`, and where it stands.
  func configuration(at index: Int) -> (members: [NodeID], index: Int) {
    for i in stride(from: index, through: firstIndex, by: -1) {
      if let members = entries[i - firstIndex].members { return (members, i) }
    }
    return (snapshot.members, snapshot.index)
  }

  func isUpToDate(index: Int, term: Int) -> Bool { (term, index) >= (lastTerm, lastIndex) }

  mutating func append(_ entry: LogEntry) { entries.append(entry) }

  /// Takes in entries that follow `prevIndex`; says whether anything changed.
  mutating func merge(_ new: [LogEntry], after prevIndex: Int) -> Bool {
    for (offset, entry) in new.enumerated() {
      let index = prevIndex + 1 + offset
      if term(at: index) == entry.term { continue }
      entries.removeSubrange((index - firstIndex)...)
      entries += new[offset...]
      return true
    }
    return false
  }

  mutating func compact(to new: Snapshot) {
    entries.removeFirst(new.index - snapshot.index)
    snapshot = new
  }

  /// The greatest index at or below `index` whose term is at most `term` (etcd's findConflictByTerm).
  func lastIndex(atOrBelow index: Int, withTermAtMost term: Int) -> Int {
    var index = min(index, lastIndex)
    while index > 0, let found = self.term(at: index), found > term { index -= 1 }
    return index
  }
}
