import Checkers
import LabKit

/// Whether a topic was a log in partitions: each record has one place for ever, places follow the order of appends, the
/// records of a key lie together, and who reads on from where it is told skips nothing (Kreps, Narkhede and Rao, "Kafka",
/// NetDB 2011).
///
/// A record may lie in its partition more than once: a log that asks again within appends at least once. Checking takes
/// O((n + m) log n) for n records and m records found.
public struct PartitionedLog: Sendable {
  /// How many of a hundred records may lie in their partition more than once.
  public var mostRepeatsPercent: Int

  public init(mostRepeatsPercent: Int = 100) { self.mostRepeatsPercent = mostRepeatsPercent }

  /// Judges a topic.
  ///
  /// - Parameters:
  ///   - name: the topic's name, for the evidence.
  ///   - groups: those that consume the topic. What they have yet to read, no retention takes away.
  public func check(_ history: TopicHistory, named name: String, groups: [GroupHistory] = []) -> Verdict {
    do {
      var places = Places(name: name, history.appends)
      try places.acknowledge(history.appends)
      for poll in history.polls { try places.find(poll) }
      try places.requireOrder(of: history.appends)
      try places.requireFewRepeats(percent: mostRepeatsPercent)
      for poll in history.polls {
        try places.requireNothingSkipped(in: poll, removedBefore: Self.removable(history, groups, for: poll))
      }
      return .holds
    } catch { return .violated(error) }
  }

  /// The offset before which a poll may find records gone. A retention may take effect at any time after its call, and more
  /// than once.
  private static func removable(
    _ history: TopicHistory, _ groups: [GroupHistory], for poll: TopicHistory.Poll
  ) -> Int {
    let retentions = history.retentions.lazy.filter { $0.partition == poll.partition && $0.call <= poll.time }
    // A poll that starts at a deleted record finds all that the retentions have kept.
    guard let kept = retentions.map(\.last).min(), poll.found.count >= min(kept, poll.limit) else { return 0 }
    return groups.map { history.firstProtectedOffset(of: poll.partition, for: $0, at: poll.time) }.min()
      ?? .max
  }
}

/// Where the records of a topic lie, as far as it has been said.
private struct Places {
  private struct Place: Hashable, Comparable {
    let partition: Int
    let offset: Int

    static func < (left: Place, right: Place) -> Bool {
      (left.partition, left.offset) < (right.partition, right.offset)
    }
  }

  private struct Record {
    let key: String
    let value: String
    /// Since when somebody has been told that it is there.
    var knownSince: Int
  }

  private let name: String
  private let keys: [String: String]
  private var records: [Place: Record] = [:]
  private var firstOfKey: [String: (value: String, partition: Int)] = [:]
  private var firstPlace: [String: Place] = [:]
  /// For each partition the offsets that are known, in order.
  private lazy var offsets: [Int: [Int]] = Dictionary(grouping: records.keys, by: \.partition)
    .mapValues { $0.map(\.offset).sorted() }

  init(name: String, _ appends: [TopicHistory.Append]) {
    self.name = name
    keys = Dictionary(appends.map { ($0.value, $0.key) }) { first, _ in first }
  }

  private func subjects(_ values: String..., in partition: Int) -> [Subject] {
    values.map { Subject(.value, $0) } + [Subject(.partition, "\(name)/\(partition)")]
  }

  private func words(_ place: Place) -> Text { "offset \(place.offset) of \(name)/\(place.partition)" }

  mutating func acknowledge(_ appends: [TopicHistory.Append]) throws(Violation) {
    for append in appends {
      guard let said = append.acknowledged else { continue }
      guard (0..<LogBounds.partitions).contains(said.partition) else {
        throw Violation(
          .acknowledgedRecordsAreDurable.headed("Records go to existing partitions"),
          seen: """
            \(append.value) was acknowledged in partition \(said.partition) of \(name), but consumers read only \
            partitions 0 to \(LogBounds.partitions - 1).
            """,
          subjects: subjects(append.value, in: said.partition))
      }
      try put(append.key, append.value, Place(partition: said.partition, offset: said.offset), at: said.time)
    }
  }

  mutating func find(_ poll: TopicHistory.Poll) throws(Violation) {
    var last: Int?
    for found in poll.found {
      let place = Place(partition: poll.partition, offset: found.offset)
      guard found.offset >= poll.from, found.offset > last ?? .min else {
        throw Violation(
          .pollReturnsRecordsInOffsetOrder,
          seen: "A poll of \(name)/\(poll.partition) from offset \(poll.from) returned \(words(place))."
            + (last.map { " The record before it in the reply has offset \($0)." } ?? ""),
          subjects: subjects(found.value, in: poll.partition))
      }
      last = found.offset
      guard keys[found.value] == found.key else {
        throw Violation(
          .noRecordIsInvented,
          seen: """
            A poll returned \(found.value) with key \(found.key) at \(words(place)), but no producer appended \
            that record.
            """,
          subjects: subjects(found.value, in: poll.partition))
      }
      try put(found.key, found.value, place, at: poll.time)
    }
    guard poll.found.count <= poll.limit, poll.next > last ?? .min, poll.next >= poll.from else {
      throw Violation(
        .pollReturnsRecordsInOffsetOrder.headed("A poll has a valid length and next offset"),
        expected: poll.found.count > poll.limit
          ? "at most \(poll.limit) records"
          : last.map { "a next offset greater than \($0)" } ?? "a next offset of at least \(poll.from)",
        seen: """
          A poll of \(name)/\(poll.partition) from offset \(poll.from) with limit \(poll.limit) returned \
          \(poll.found.count) records and the next offset \(poll.next).
          """
            + (last.map { " The last record has offset \($0)." } ?? ""),
        subjects: subjects(in: poll.partition))
    }
  }

  private mutating func put(_ key: String, _ value: String, _ place: Place, at time: Int) throws(Violation) {
    if let other = records[place], other.value != value {
      throw Violation(
        .oneRecordPerOffset,
        seen: "Two different records, \(other.value) and \(value), were reported at \(words(place)).",
        subjects: subjects(other.value, value, in: place.partition))
    }
    let first = firstOfKey[key] ?? (value, place.partition)
    if first.partition != place.partition {
      throw Violation(
        .keyStaysInItsPartition,
        seen: """
          \(first.value) and \(value) both have the key \(key), but they are in \(name)/\(first.partition) and in \
          \(name)/\(place.partition).
          """,
        subjects: [Subject(.value, first.value), Subject(.value, value)])
    }
    firstOfKey[key] = first
    firstPlace[value] = min(firstPlace[value] ?? place, place)
    records[place, default: Record(key: key, value: value, knownSince: time)].knownSince = min(
      records[place]?.knownSince ?? time, time)
  }

  /// A log that asks again within appends at least once; it does not do so without need.
  func requireFewRepeats(percent: Int) throws(Violation) {
    let places = Dictionary(grouping: records.keys) { records[$0]?.value ?? "" }.filter { $0.value.count > 1 }
    guard 100 * places.count > percent * firstPlace.count,
      let (value, twice) = places.min(by: { $0.value.min() ?? $0.value[0] < $1.value.min() ?? $1.value[0] })
    else { return }
    throw Violation(
      .fewDuplicateRecordsWithoutFaults,
      seen: """
        In a run without faults, \(places.count) of \(firstPlace.count) records appear in \(name) more \
        than once. For example, \(value) is at \(twice.sorted().map(words).joined(by: ", ")).
        """,
      subjects: [Subject(.value, value)])
  }

  /// Whoever appends after an acknowledgement comes behind what was acknowledged.
  func requireOrder(of appends: [TopicHistory.Append]) throws(Violation) {
    /// Of each partition the highest offset acknowledged so far.
    var highest: [Int: (offset: Int, value: String)] = [:]
    let acknowledged = appends.compactMap { append in
      append.acknowledged.map {
        (append, place: Place(partition: $0.partition, offset: $0.offset), time: $0.time)
      }
    }.sorted { $0.time < $1.time }
    var next = 0
    for append in appends.sorted(by: { $0.call < $1.call }) {
      while next < acknowledged.count, acknowledged[next].time < append.call {
        let (earlier, place, _) = acknowledged[next]
        if place.offset > highest[place.partition]?.offset ?? .min {
          highest[place.partition] = (place.offset, earlier.value)
        }
        next += 1
      }
      guard let first = firstPlace[append.value], let before = highest[first.partition],
        before.offset > first.offset
      else { continue }
      throw Violation(
        .offsetsIncrease,
        seen: """
          \(append.value) was appended after \(before.value) had been acknowledged at offset \
          \(before.offset) of \(name)/\(first.partition), but it got the lower offset \(first.offset).
          """,
        subjects: subjects(append.value, before.value, in: first.partition))
    }
  }

  /// What lies between where a poll began and where it says to go on was returned, and what was there before the poll is not
  /// beyond it, unless it is full.
  mutating func requireNothingSkipped(
    in poll: TopicHistory.Poll, removedBefore removed: Int
  ) throws(Violation) {
    let known = offsets[poll.partition] ?? []
    var returned = poll.found.map(\.offset)[...]
    for offset in known[known.firstIndex(notBelow: max(poll.from, removed))...] {
      while let first = returned.first, first < offset { returned = returned.dropFirst() }
      if returned.first == offset { continue }
      let place = Place(partition: poll.partition, offset: offset)
      guard let record = records[place] else { continue }
      if offset < poll.next {
        throw Violation(
          .noRecordIsSkipped,
          seen: """
            A poll of \(name)/\(poll.partition) from offset \(poll.from) returned the next offset \
            \(poll.next), but skipped \(record.value) at offset \(offset).
            """,
          subjects: subjects(record.value, in: poll.partition))
      }
      if poll.found.count < poll.limit, record.knownSince < poll.call {
        throw Violation(
          .acknowledgedRecordsAreDurable,
          seen: """
            \(record.value) had been acknowledged or read at \(words(place)), but a later poll from offset \
            \(poll.from) stopped at offset \(poll.next) without it.
            """,
          subjects: subjects(record.value, in: poll.partition))
      }
    }
  }
}

extension [Int] {
  /// The position of the first element, of a sorted array, that is at least `bound`.
  fileprivate func firstIndex(notBelow bound: Int) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if self[middle] < bound { low = middle + 1 } else { high = middle }
    }
    return low
  }
}
