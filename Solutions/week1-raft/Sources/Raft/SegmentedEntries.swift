/// Entries in segments, as a log on a real disk has them: a segment that is full is not written to again.
///
/// An array does as well, and is what to begin with. But what was persisted last shares its storage, so the next append
/// copies every entry. Here it copies those of the open segment.
struct SegmentedEntries: RandomAccessCollection, Hashable, Codable, Sendable {
  private static let segmentLength = 8
  private var full: [[LogEntry]] = []
  /// What follows the full segments: always less than one of them.
  private var open: [LogEntry] = []

  init(_ entries: [LogEntry] = []) {
    for entry in entries { append(entry) }
  }

  var startIndex: Int { 0 }
  var endIndex: Int { full.count * Self.segmentLength + open.count }

  subscript(position: Int) -> LogEntry {
    let (segment, offset) = position.quotientAndRemainder(dividingBy: Self.segmentLength)
    return segment == full.count ? open[offset] : full[segment][offset]
  }

  mutating func append(_ entry: LogEntry) {
    open.append(entry)
    guard open.count == Self.segmentLength else { return }
    full.append(open)
    open = []
  }

  /// Keeps the first `count` entries, which must be there.
  mutating func truncate(to count: Int) {
    while full.count * Self.segmentLength > count { open = full.removeLast() }
    open.removeLast(endIndex - count)
  }
}
