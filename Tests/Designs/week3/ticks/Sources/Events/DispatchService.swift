import LabKit

/// 3F: each customer has a durable lane, with its own timers for the carrier and the dead letters.
public struct DispatchService: DispatchNode {
  private struct Lane: Hashable, Codable {
    var queue: [String] = []
    var lastOffset: Int = -1
    var rejections: Int = 0
    var isHeld: Bool = false
    /// The dead letters that the log has not acknowledged.
    var letters: [String] = []

    var heldBack: Int { isHeld ? queue.count : 0 }
  }

  private static let maxRejections: Int = 5
  /// Leaves room for one more batch, and for the polls that are under way.
  private static let pauseThreshold: Int = 30

  private var consumer: EventConsumer<Self>
  private var lanes: [String: Lane] = [:]
  /// The customer of each parcel whose latest attempt has no reply yet.
  private var awaiting: [String: String] = [:]
  private var letterCalls: [String: Int] = [:]

  /// Creates the node with empty state.
  public init(id: NodeID, members: [NodeID]) {
    consumer = EventConsumer([.dispatch], member: "\(id)", batchSize: 5)
  }

  /// The numbers that diagrams show.
  public var status: DispatchStatus {
    DispatchStatus(inHand: inFlight, heldBack: lanes.values.reduce(0) { $0 + $1.heldBack })
  }

  private var inFlight: Int { lanes.values.reduce(0) { $0 + $1.queue.count - $1.heldBack } }

  /// Restores and resumes the lanes.
  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for customer in disk.keys {
      lanes[customer] = disk.value(Lane.self, under: customer)
      handOver(customer, &context)
      sendLetter(customer, &context)
    }
    applyBackpressure()
    consumer.tick(&context)
  }

  /// Retries a parcel or a dead letter, or drives the consumer.
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    switch timer.purpose {
    case "carrier": handOver(timer.subject, &context)
    case "letter": sendLetter(timer.subject, &context)
    default: consumer.tick(&context)
    }
  }

  /// Handles a reply from the log or the carrier.
  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .answer(.appended, let call):
      guard let customer = letterCalls.first(where: { $0.value == call })?.key else { return }
      letterCalls[customer] = nil
      update(customer, &context) { $0.letters.removeFirst() }
    case .answer(let reply, let call):
      guard let batch = consumer.receive(reply, call: call, &context) else { return }
      for record in batch.records { enqueue(record, &context) }
      consumer.finish(batch, &context)
    case .takenOver(let id): accept(id, &context)
    case .rejected(let id): reject(id, &context)
    default: return
    }
  }

  /// Redrives a lane or reports what it holds back.
  public mutating func handle(
    _ request: DispatchRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    switch request {
    case .redrive(let customer):
      update(customer, &context) { lane in
        lane.isHeld = false
        lane.rejections = 0
      }
      handOver(customer, &context)
      context.reply(.redriving, to: token)
    case .heldBack(let customer): context.reply(.heldBack(lanes[customer]?.heldBack ?? 0), to: token)
    }
  }

  private mutating func enqueue(_ record: LogRecord, _ context: inout Context<Self>) {
    guard record.offset > lanes[record.key, default: Lane()].lastOffset else { return }
    update(record.key, &context) { lane in
      lane.lastOffset = record.offset
      lane.queue.append(record.value)
      if lane.isHeld { lane.letters.append(record.value) }
    }
    if lanes[record.key]?.queue.count == 1 { handOver(record.key, &context) }
  }

  private mutating func accept(_ id: String, _ context: inout Context<Self>) {
    guard let (customer, lane) = lanes.first(where: { $0.value.queue.first == id }), !lane.isHeld else {
      return
    }
    awaiting[id] = nil
    update(customer, &context) { lane in
      lane.queue.removeFirst()
      lane.rejections = 0
    }
    handOver(customer, &context)
  }

  private mutating func reject(_ id: String, _ context: inout Context<Self>) {
    guard let customer = awaiting.removeValue(forKey: id) else { return }
    update(customer, &context) { lane in
      lane.rejections += 1
      guard lane.rejections >= Self.maxRejections else { return }
      lane.isHeld = true
      lane.letters += lane.queue
    }
    let backoff = 50 << lanes[customer, default: Lane()].rejections
    context.setTimer(TimerName("carrier", for: customer), after: .milliseconds(backoff))
  }

  private mutating func update(
    _ customer: String, _ context: inout Context<Self>, _ change: (inout Lane) -> Void
  ) {
    var lane = lanes[customer] ?? Lane()
    change(&lane)
    lanes[customer] = lane
    context.persist(lane, under: customer)
    applyBackpressure()
    if letterCalls[customer] == nil { sendLetter(customer, &context) }
  }

  private mutating func applyBackpressure() { consumer.isPaused = inFlight > Self.pauseThreshold }

  private mutating func handOver(_ customer: String, _ context: inout Context<Self>) {
    guard let lane = lanes[customer], !lane.isHeld, let id = lane.queue.first else { return }
    awaiting[id] = customer
    context.send(.handOver(Parcel(id: id, customer: customer)), to: .carrier)
    context.setTimer(TimerName("carrier", for: customer), after: .milliseconds(500))
  }

  private mutating func sendLetter(_ customer: String, _ context: inout Context<Self>) {
    guard let id = lanes[customer]?.letters.first else { return }
    let call = letterCalls[customer] ?? context.newCallID()
    letterCalls[customer] = call
    context.send(.ask(.append(topic: Parcel.deadLetters, key: customer, value: id), call: call), to: .log)
    context.setTimer(TimerName("letter", for: customer), after: .milliseconds(300))
  }
}
