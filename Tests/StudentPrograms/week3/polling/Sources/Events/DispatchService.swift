import LabKit

/// 3F. One durable lane for each customer: its queue, its last offset, its rejections and its dead letters that are due.
public struct DispatchService: DispatchNode {
  struct Lane: Hashable, Codable {
    var queue: [String] = []
    var seen = -1
    var rejections = 0
    var held = false
    var letters: [String] = []
  }
  var consumer: EventConsumer
  var lanes: [String: Lane] = [:]
  var awaiting: [String: String] = [:]
  var letterCalls: [String: Int] = [:]

  public init(id: NodeID, members: [NodeID]) {
    consumer = EventConsumer([.dispatch], member: "\(id)")
    consumer.limit = 5
  }

  var inHand: Int { lanes.values.reduce(0) { $0 + ($1.held ? 0 : $1.queue.count) } }
  public var status: DispatchStatus {
    DispatchStatus(inHand: inHand, heldBack: lanes.values.reduce(0) { $0 + ($1.held ? $1.queue.count : 0) })
  }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {
    for customer in disk.keys {
      lanes[customer] = disk.value(Lane.self, under: customer)
      handOver(customer, &context)
      sendLetter(customer, &context)
    }
    consumer.paused = inHand > 35
    timerFired(.tick, &context)
  }

  mutating func save(_ lane: Lane, of customer: String, _ context: inout Context<Self>) {
    lanes[customer] = lane
    context.persist(lane, under: customer)
    consumer.paused = inHand > 35
  }

  mutating func handOver(_ customer: String, _ context: inout Context<Self>) {
    guard let lane = lanes[customer], !lane.held, let id = lane.queue.first else { return }
    awaiting[id] = customer
    context.send(.handOver(Parcel(id: id, customer: customer)), to: .carrier)
    context.setTimer(TimerName("carrier \(customer)"), after: .milliseconds(500))
  }

  mutating func sendLetter(_ customer: String, _ context: inout Context<Self>) {
    guard let id = lanes[customer]?.letters.first else { return }
    let call = letterCalls[customer] ?? context.random(in: 1...1 << 40)
    letterCalls[customer] = call
    context.send(.ask(.append(topic: Parcel.deadLetters, key: customer, value: id), call: call), to: .log)
    context.setTimer(TimerName("letter \(customer)"), after: .milliseconds(300))
  }

  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {
    let words = timer.text.split(separator: " ", maxSplits: 1).map(String.init)
    switch words[0] {
    case "carrier": handOver(words[1], &context)
    case "letter": sendLetter(words[1], &context)
    default:
      consumer.tick(&context)
      context.setTimer(.tick, after: .milliseconds(100))
    }
  }

  public mutating func receive(_ message: ServiceMessage, from sender: NodeID, _ context: inout Context<Self>)
  {
    switch message {
    case .answer(.appended, let call):
      guard let customer = letterCalls.first(where: { $0.value == call })?.key, var lane = lanes[customer]
      else { return }
      letterCalls[customer] = nil
      lane.letters.removeFirst()
      save(lane, of: customer, &context)
      sendLetter(customer, &context)
    case .answer(let reply, let call):
      guard let batch = consumer.receive(reply, call: call, &context) else { return }
      for record in batch.records {
        var lane = lanes[record.key] ?? Lane()
        guard record.offset > lane.seen else { continue }
        lane.seen = record.offset
        lane.queue.append(record.value)
        if lane.held { lane.letters.append(record.value) }
        save(lane, of: record.key, &context)
        if lane.queue.count == 1 { handOver(record.key, &context) }
        if letterCalls[record.key] == nil { sendLetter(record.key, &context) }
      }
      consumer.finish(batch, &context)
    case .takenOver(let id):
      guard let (customer, old) = lanes.first(where: { $0.value.queue.first == id && !$0.value.held }) else {
        return
      }
      var lane = old
      awaiting[id] = nil
      lane.queue.removeFirst()
      lane.rejections = 0
      save(lane, of: customer, &context)
      handOver(customer, &context)
    case .rejected(let id):
      guard let customer = awaiting.removeValue(forKey: id), var lane = lanes[customer] else { return }
      lane.rejections += 1
      if lane.rejections >= 5 {
        lane.held = true
        lane.letters += lane.queue
      }
      save(lane, of: customer, &context)
      if letterCalls[customer] == nil { sendLetter(customer, &context) }
      // Exponential back-off: 100, 200, 400, 800 ms.
      context.setTimer(TimerName("carrier \(customer)"), after: .milliseconds(50 << lane.rejections))
    default: return
    }
  }

  public mutating func handle(
    _ request: DispatchRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    switch request {
    case .redrive(let customer):
      if var lane = lanes[customer] {
        lane.held = false
        lane.rejections = 0
        save(lane, of: customer, &context)
        handOver(customer, &context)
      }
      context.reply(.redriving, to: token)
    case .heldBack(let customer):
      context.reply(.heldBack(lanes[customer].map { $0.held ? $0.queue.count : 0 } ?? 0), to: token)
    }
  }
}
