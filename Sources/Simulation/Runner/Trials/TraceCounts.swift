/// What a trial has counted in its trace so far.
struct TraceCounts {
  var bytesSent: [Int]
  var bytesOnDisk: [Int]
  var persistCount: Int = 0
  var recordsSeen: Int = 0
  var eventsSeen: Int = 0
  var eventsSinceFault: Int = 0
  // Kinds are few: looking through them is faster than hashing.
  var sentCounts: [(kind: String, count: Int)] = []
  var hasSeenFault: Bool = false
  var storm = MessageStorm()

  init(nodes: Int) {
    bytesSent = Array(repeating: 0, count: nodes + 1)
    bytesOnDisk = bytesSent
  }

  mutating func addEvent(at time: Int, recordedBytes: Int) {
    eventsSeen += 1
    if hasSeenFault { eventsSinceFault += 1 }
    storm.see(
      MessageStorm.Place(
        records: recordsSeen, events: eventsSeen, eventsSinceFault: eventsSinceFault,
        recordedBytes: recordedBytes), at: time)
  }

  mutating func addMessage(ofKind kind: String) {
    for position in 0..<sentCounts.count where sentCounts[position].kind == kind {
      sentCounts[position].count += 1
      return
    }
    sentCounts.append((kind, 1))
  }

  mutating func rewind(to place: MessageStorm.Place) {
    recordsSeen = place.records
    eventsSeen = place.events
    eventsSinceFault = place.eventsSinceFault
  }
}

extension Trial {
  /// Bytes of the messages sent to each node, encoded, counted since `weighMessages`.
  public var bytesSent: [Int] { counts.bytesSent }
  /// Bytes of the values on each node's disk, encoded, when they were last weighed.
  public var bytesOnDisk: [Int] { counts.bytesOnDisk }
  /// Values persisted by all nodes.
  public var persistCount: Int { counts.persistCount }
  /// How many records of the trace the judge has seen. After a violation the trace may hold more.
  public var recordsSeen: Int { counts.recordsSeen }
  /// How many of them are something that happened to a node.
  public var eventsSeen: Int { counts.eventsSeen }
  /// How many of these came after the first fault, the fault itself among them.
  public var eventsSinceFault: Int { counts.eventsSinceFault }
  /// Messages sent, by kind.
  public var messagesSent: [String: Int] {
    Dictionary(uniqueKeysWithValues: counts.sentCounts.map { ($0.kind, $0.count) })
  }
}
