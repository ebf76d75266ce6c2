import Checkers
import Cluster
import Foundation
import HTTPSupport
import Histories
import LabKit
import NIOHTTP1
import Platform
import Synchronization

/// Users of week 3's order service, who ask again with the same key until they are answered. In the end every order that was
/// acknowledged is there once, and the log tells of all of them.
final class OrderWorkload: ChaosWorkload {
  /// Payments makes one transfer at a time, and must keep up.
  private static let restMilliseconds = 300
  /// A person who waits for the end is told so often how far it is.
  private static let wordsMicroseconds = 5_000_000

  let history = HistoryRecorder()
  let firstPort: Int
  private let run = UInt32.random(in: .min ... .max)
  private let requests = Mutex<[IdempotentRequests.Request]>([])

  init(firstPort: Int) { self.firstPort = firstPort }

  func work(client: Int, until endMicroseconds: Int, log: CallLog) async {
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    var choices = RandomStream(seed: UInt64(client))
    var count = 0
    while Clock.uptimeMicroseconds < endMicroseconds {
      count += 1
      let wish = OrderShop.Wish(
        user: "user\(client)-\(run)", item: choices.element(of: ["book", "lamp", "tea"]) + "-\(run)",
        quantity: choices.next(in: 1...4))
      let begin = Clock.uptimeMicroseconds
      let end = begin + 10_000_000
      var isAnswered = false
      while !isAnswered, Clock.uptimeMicroseconds < end {
        isAnswered = await place(wish, key: "\(run)-\(count)", through: &caller)
        if !isAnswered { try? await Task.sleep(for: .milliseconds(20)) }
      }
      let order = EDN.vector([
        .string("\(run)-\(count)"), .string(wish.user), .string(wish.item), .integer(wish.quantity),
      ])
      history.record(client: client, "order", order, isAnswered ? .ok(order) : .unknown, since: begin)
      await log.note(since: begin, isAnswered: isAnswered)
      try? await Task.sleep(for: .milliseconds(Self.restMilliseconds))
    }
  }

  private func place(_ wish: OrderShop.Wish, key: String, through caller: inout ClusterCaller) async -> Bool {
    let place = requests.withLock { requests in
      requests.append(
        IdempotentRequests.Request(
          name: Self.name(wish.user, key), body: "\(wish.quantity) \(wish.item)",
          call: Clock.uptimeMicroseconds))
      return requests.count - 1
    }
    let body = String(decoding: (try? JSONEncoder().encode(wish)) ?? Data(), as: UTF8.self)
    guard
      case .answered(let answer) = await caller.ask(OrderShop.service, .PUT, "/api/orders/\(key)", body: body)
    else {
      return false
    }
    let placed = try? JSONDecoder().decode(OrderShop.Placed.self, from: Data(answer.body))
    requests.withLock { requests in
      if answer.status == 409 { requests[place].answer = .conflict }
      if let placed { requests[place].answer = .done(id: placed.id) }
      requests[place].time = Clock.uptimeMicroseconds
    }
    return placed != nil || answer.status == 409
  }

  private static func name(_ user: String, _ key: String) -> IdempotentRequests.UserKey {
    .init(user: user, key: key)
  }

  func judge(pauses: [NodePause], tell: (Text) -> Void) async -> Verdict {
    var caller = ClusterCaller(firstPort: firstPort)
    defer { caller.close() }
    guard let orders: [OrderShop.Placed] = await read(OrderShop.service, "/api/orders", through: &caller)
    else {
      return .violated(
        Violation(
          .serviceAnswersInTime,
          seen:
            "All nodes are running and no link has a fault, but the service did not return its list of orders.",
          nodes: [NodeID(OrderShop.service)]))
    }
    let own = orders.filter { $0.key.hasPrefix("\(run)-") }
    let effects = own.map {
      IdempotentRequests.Effect(
        id: $0.id, name: Self.name($0.user, $0.key), body: "\($0.quantity) \($0.item)")
    }
    let verdict = IdempotentRequests().check(requests.withLock { $0 }, effects: effects)
    guard verdict == .holds else { return verdict }
    let published = await judgeLog(orders, through: &caller, tell: tell)
    return published == .holds ? await judgeConsumers(own, through: &caller, tell: tell) : published
  }

  /// Waits until all events are in the log. Each that comes gives the others the contract's time once more: after a long run
  /// there may be many to publish.
  private func judgeLog(
    _ orders: [OrderShop.Placed], through caller: inout ClusterCaller, tell: (Text) -> Void
  ) async -> Verdict {
    let byID = Dictionary(grouping: orders, by: \.id)
    // This may be one that was placed before the run.
    if let id = byID.filter({ $0.value.count > 1 }).keys.min() {
      return .violated(
        Violation(
          .eachOrderIsListedOnce,
          seen: "The service listed order \(id) more than once.",
          subjects: [Subject(.order, id)], nodes: [NodeID(OrderShop.service)]))
    }
    let changes = byID.filter { $0.value[0].key.hasPrefix("\(run)-") }.mapValues {
      $0.flatMap(Self.events(of:))
    }
    let expected = changes.values.reduce(0) { $0 + $1.count }
    var log = [[OrderShop.Record]](repeating: [], count: LogBounds.partitions)
    var patience = Patience(limitMicroseconds: OrderBounds.publishMilliseconds * 1_000)
    var nextWords = Clock.uptimeMicroseconds + Self.wordsMicroseconds
    while true {
      for partition in log.indices {
        while let more: [OrderShop.Record] = await read(
          OrderShop.log, "/topics/orders/\(partition)?from=\((log[partition].last?.offset ?? -1) + 1)",
          through: &caller),
          !more.isEmpty
        { log[partition] += more }
      }
      let published = log.reduce(0) { $0 + $1.count }
      // What was there before the run may come from a Kafka client.
      let verdict = PublishedChanges().check(
        changes: changes,
        log: log.map {
          $0.filter { changes[$0.key] != nil || $0.value.contains("-\(run)") }.map { ($0.key, $0.value) }
        })
      let now = Clock.uptimeMicroseconds
      if verdict == .holds || patience.isOver(progress: published, at: now) { return verdict }
      if now > nextWords {
        tell("waiting for the outbox: the log has \(published) events, and \(expected) are expected")
        nextWords = now + Self.wordsMicroseconds
      }
      try? await Task.sleep(for: .milliseconds(200))
    }
  }

  private static func events(of order: OrderShop.Placed) -> [String] {
    let placed = PlacedOrder(
      id: order.id, user: order.user.asWord, key: order.key,
      order: Order(item: order.item.asWord, quantity: order.quantity),
      cents: order.cents)
    return [OrderEvent.placed(placed).value]
      + (order.cancelled ? [OrderEvent.cancelled(id: order.id).value] : [])
  }

  func read<Value: Decodable>(
    _ node: Int, _ path: String, attempts: Int = 100, through caller: inout ClusterCaller
  ) async -> Value? {
    for _ in 0..<attempts {
      if case .answered(let answer) = await caller.ask(node, .GET, path), answer.status == 200 {
        return try? JSONDecoder().decode(Value.self, from: Data(answer.body))
      }
      try? await Task.sleep(for: .milliseconds(50))
    }
    return nil
  }
}
