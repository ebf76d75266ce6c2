/// Turns a node's claims into trace records that hold only what changed.
@usableFromInline struct ClaimRecorder {
  @usableFromInline let node: Int
  @usableFromInline var status = SIMD8<Int64>.zero
  @usableFromInline var firstIndex = 1
  @usableFromInline var marks: [EntryMark] = []

  @usableFromInline init(node: Int) {
    self.node = node
    guard ForkServer.isAsked else { return }
    // Whoever reads on knows what the node claimed in the process before, which this one does not: all is new.
    status = SIMD8(repeating: .min)
    firstIndex = Self.unknownIndex
  }

  /// No log begins there.
  @usableFromInline static let unknownIndex = 0

  /// The node stays as it is. It is handed over in place, for a copy of it, made and dropped for every handler, is a
  /// twentieth of a world's time.
  @inlinable mutating func record<N: Node>(
    _ value: inout N, comparesWholeLog: Bool, into writer: inout WireWriter
  ) {
    let fields = value.status.fields
    let held = value.heldEntries
    let roleChanged = fields[0] != status[0]
    if held.lowerBound != firstIndex {
      let dropped = min(max(0, held.lowerBound - firstIndex), marks.count)
      marks.removeFirst(dropped)
      if held.lowerBound < firstIndex { marks = [] }
      // An entry that is not there any more: an empty log is told as well.
      if firstIndex == Self.unknownIndex { marks = [EntryMark(term: .min, digest: 0)] }
      firstIndex = held.lowerBound
      recordLog(&value, held, comparesWholeLog: true, into: &writer)
    } else if held.upperBound > firstIndex || !marks.isEmpty {
      recordLog(&value, held, comparesWholeLog: comparesWholeLog || roleChanged, into: &writer)
    }
    let changes = fields.changes(from: status)
    // A changed log is followed by a status, changed or not, so that a judge sees both together.
    if changes != 0 || !writer.bytes.isEmpty { recordStatus(fields, changes: changes, into: &writer) }
  }

  /// Whether a follower has replaced an uncommitted entry, but kept the outdated ones after it.
  ///
  /// Reading the log backwards to the first unchanged entry would miss that. Reading all of it after every handler is too slow.
  @inlinable func hasReplacedEntry<N: Node>(_ value: inout N) -> Bool {
    let maxEntries = 64
    guard let last = marks.last else { return false }
    // A node with a log reports its role, term and commit index in fields 0, 1 and 4.
    let isLeader = status[0] == 2
    let uncommitted = max(firstIndex, Int(status[4]) &+ 1)
    let end = firstIndex &+ marks.count
    guard !isLeader, uncommitted < end, last.term < value.status.fields[1] else { return false }
    return (uncommitted..<end).clamped(to: value.heldEntries).prefix(maxEntries).contains {
      value.entry(at: $0) != marks[$0 - firstIndex]
    }
  }

  @usableFromInline mutating func recordStatus(
    _ fields: SIMD8<Int64>, changes: UInt8, into writer: inout WireWriter
  ) {
    var mask = changes
    writer.byte(TraceTag.status.rawValue)
    writer.byte(UInt8(node))
    writer.byte(mask)
    while mask != 0 {
      writer.integer(Int(fields[mask.trailingZeroBitCount]))
      mask &= mask - 1
    }
    status = fields
  }

  @inlinable mutating func recordLog<N: Node>(
    _ value: inout N, _ held: Range<Int>, comparesWholeLog: Bool, into writer: inout WireWriter
  ) {
    func mark(_ value: inout N, _ index: Int) -> EntryMark {
      value.entry(at: index) ?? EntryMark(term: -1, digest: 0)
    }
    var firstChange = held.upperBound
    let known = firstIndex + marks.count
    var index = held.upperBound - 1
    while index >= held.lowerBound {
      if index < known, marks[index - firstIndex] == mark(&value, index) {
        if !comparesWholeLog { break }
      } else {
        firstChange = index
      }
      index -= 1
    }
    guard firstChange < held.upperBound || known > held.upperBound else { return }
    marks.removeLast(marks.count - min(marks.count, firstChange - firstIndex))
    writer.byte(TraceTag.log.rawValue)
    writer.byte(UInt8(node))
    writer.integer(firstChange)
    writer.unsigned(UInt64(held.upperBound - firstChange))
    for index in firstChange..<held.upperBound {
      let mark = mark(&value, index)
      marks.append(mark)
      writer.integer(mark.term)
      writer.unsigned(mark.digest)
    }
  }
}

extension SIMD8<Int64> {
  /// A bit for each field that differs. Spelled out: a loop, and `!=` as well, goes through memory for every field.
  @inlinable func changes(from old: Self) -> UInt8 {
    @inline(__always) func bit(_ field: Int) -> UInt8 { self[field] == old[field] ? 0 : 1 << field }
    return bit(0) | bit(1) | bit(2) | bit(3) | bit(4) | bit(5) | bit(6) | bit(7)
  }

  /// Takes in the fields that a status record holds behind its node: those that have changed.
  mutating func readChanges(_ reader: inout WireReader) throws(WireError) {
    let mask = try reader.byte()
    for field in 0..<8 where mask & (1 << UInt8(field)) != 0 { self[field] = Int64(try reader.integer()) }
  }
}
