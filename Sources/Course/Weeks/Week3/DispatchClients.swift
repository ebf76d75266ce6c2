import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Parcels that come into the log, a carrier that will not take all of them, and an operator.
final class DispatchClients {
  static let carrier = NodeID.carrier.number
  static let service = 3
  private static let customers = ["ana", "ben", "eve", "kim", "lee", "max"]

  let trial: Trial
  let run: ServiceRun
  var restMilliseconds = 0...40
  /// Of a hundred parcels, so many are rejected a few times.
  var rejectedPercent = 10
  /// Of a hundred parcels, so many are refused for good; one of a customer at a time.
  var refusedPercent = 0
  /// Whether the service may fall while it answers an operator.
  var strikesRedrives = false
  /// Whether the limit on rejections is checked despite crashes. The network must be reliable.
  var countsReceivedRejections = false
  /// Whether an operator has redriven parcels that were held back.
  var hasRedriven: Bool { !redrives.isEmpty }
  private var operatorRequests: OperatorRequests = OperatorRequests()
  private let isCalm: Bool
  private var receivedRejections = ReceivedRejections()
  /// The customers that have had a poison parcel. Their parcels may be held back, and then are not in flight.
  private var poisonedCustomers: Set<String> = []
  private let feed: LogFeed
  private var rules: ParcelRules
  private var parcelCount = 0
  /// The parcel of each customer that is refused for good.
  private var refused: [String: String] = [:]
  /// Who asked what is held back of a customer.
  private var looks: [SentRequest<String>] = []
  private var redrives: [(customer: String, request: SentRequest<Text>)] = []
  private var nextAtMilliseconds = 0
  /// How far each partition was polled.
  private var read: [Partition: Int] = [:]

  /// How often the carrier rejects at most what it takes in the end. In a bad network each rejection may be heard twice.
  private let mostPassingRejections: Int

  /// - Parameter isCalm: whether no message is lost or late and nobody falls.
  init(_ trial: Trial, isCalm: Bool) {
    self.trial = trial
    self.isCalm = isCalm
    feed = LogFeed(trial)
    mostPassingRejections = (DispatchBounds.leastAttempts - 1) / (isCalm ? 1 : 2)
    // Who hears the last rejection may have asked twice more.
    rules = ParcelRules(
      leastAttempts: DispatchBounds.leastAttempts,
      mostAttempts: isCalm ? DispatchBounds.mostAttempts + 2 : nil, mayHearTwice: !isCalm)
    run = ServiceRun(
      trial, service: Self.service, client: 3, answerMilliseconds: DispatchBounds.answerMilliseconds,
      answered: .serviceAnswersInTime)
    trial.observesOnlyNews = true
    trial.observe = { [unowned self] time, record in try observe(record, at: time) }
  }

  // MARK: Watching

  private func observe(_ record: TraceRecord, at time: Int) throws {
    try blaming(Self.service, Self.carrier) {
      if countsReceivedRejections { try receivedRejections.see(record, at: time, service: Self.service) }
      guard case .output(_, let body) = record else { return }
      if let effect = try? CarrierEffect(wireBytes: body) {
        if effect.isTaken {
          try rules.noteTaken(effect.parcel.id, of: effect.parcel.customer)
        } else {
          try rules.noteRejected(effect.parcel.id)
          if countsReceivedRejections, trial.isUp[Self.service] {
            receivedRejections.add(effect.parcel, at: time)
          }
        }
      } else if let news = try? LogNews(wireBytes: body) {
        switch news {
        case .read(let partition, let next) where partition.topic == Parcel.topic:
          try noteRead(partition, next)
        case .appended(let record, Parcel.deadLetters): try rules.noteLetter(record.value, of: record.key)
        default: return
        }
      }
    }
  }

  private func noteRead(_ partition: Partition, _ next: Int) throws {
    read[partition] = max(next, read[partition] ?? 0)
    guard isCalm else { return try requireFewCommittedInFlight() }
    let inHand = inFlight(of: read.values.reduce(0, +))
    guard inHand > DispatchBounds.mostInHand else { return }
    throw Violation(
      .parcelsInFlightAreBounded,
      seen: """
        At most \(DispatchBounds.mostInHand) parcels may be in flight. n\(Self.service) has polled \
        \(read.values.reduce(0, +)) parcels and the carrier has accepted \(rules.takenCount), so \
        \(inHand) are in flight.
        """)
  }

  /// Of the first `count` parcels, at least so many are neither accepted nor held back.
  private func inFlight(of count: Int) -> Int {
    count - rules.takenCount - poisonedCustomers.reduce(0) { $0 + rules.waiting(of: $1) }
  }

  /// With faults, a poll's reply may never reach the service. It certainly has the parcels that it has committed.
  private func requireFewCommittedInFlight() throws {
    let lag = Int(trial.statuses[ServiceRun.log][1])
    let committed = min(read.values.reduce(0, +), feed.told.count - lag)
    guard inFlight(of: committed) > DispatchBounds.mostInHand else { return }
    throw Violation(
      .parcelsInFlightAreBounded,
      seen: """
        At most \(DispatchBounds.mostInHand) parcels may be in flight, also after a restart or a \
        rebalance. n\(Self.service) has committed \(committed) parcels, of which \
        \(inFlight(of: committed)) are still in flight.
        """)
  }

  // MARK: Parcels

  func work(milliseconds: Int, untilServiceFalls: Bool = false) throws {
    try trial.driveClients(
      milliseconds: milliseconds, while: { !untilServiceFalls || trial.isUp[Self.service] }
    ) { end in
      if trial.nowMilliseconds >= nextAtMilliseconds { send() }
      try feed.step(milliseconds: trial.moment(before: end), also: lookAfter)
    }
  }

  private func send() {
    nextAtMilliseconds = trial.nowMilliseconds + trial.choices.next(in: restMilliseconds)
    let customer = trial.choices.element(of: Self.customers)
    let choice = trial.choices.next(in: 0...99)
    let times = trial.choices.next(in: 1...mostPassingRejections)
    guard trial.takesRequest(about: [customer]) else { return }
    parcelCount += 1
    let id = "p\(parcelCount)"
    if choice < refusedPercent, refused[customer] == nil {
      trial.note(operation: "poison-parcel")
      poisonedCustomers.insert(customer)
      refused[customer] = id
      arrange(.reject(id: id, times: .max))
    } else if choice >= 100 - rejectedPercent {
      arrange(.reject(id: id, times: times))
    }
    trial.note(operation: "parcel")
    rules.expect(id, of: customer)
    feed.add(.init(topic: Parcel.topic, key: customer, value: id))
  }

  /// Many parcels come at once, and the carrier takes its time.
  func flood(parcels: Int, carrierMilliseconds: Int) {
    arrange(.work(milliseconds: carrierMilliseconds))
    trial.note(operation: "flood")
    for _ in 0..<parcels { send() }
  }

  /// The carrier answers at once again.
  func endFlood() { arrange(.work(milliseconds: 0)) }

  private func arrange(_ request: CarrierRequest) { trial.arrange(request, at: Self.carrier) }

  // MARK: The operator

  /// An operator looks after a customer whose parcel is refused. If parcels are held back, the carrier takes what it refused,
  /// and they are handed over again.
  func redrive() {
    let customers = refused.keys.sorted()
    guard !customers.isEmpty, trial.isUp[Self.service] else { return }
    let customer = trial.choices.element(of: customers)
    guard trial.takes(.request) else { return }
    looks.append(
      trial.send(DispatchRequest.heldBack(customer: customer), to: Self.service, client: 2, customer))
  }

  private func lookAfter() throws {
    try operatorRequests.requireAnswers(withinMilliseconds: DispatchBounds.answerMilliseconds, in: trial)
    for look in looks {
      guard let reply = trial.replies[look.number] else { continue }
      let customer = look.details
      looks.removeAll { $0.number == look.number }
      guard case .heldBack(1...) = try DispatchReply(wireBytes: reply.body),
        let id = refused.removeValue(forKey: customer)
      else { continue }
      arrange(.reject(id: id, times: trial.choices.next(in: 0...mostPassingRejections)))
      trial.note(operation: "redrive")
      rules.redrive(customer)
      receivedRejections.reset(customer)
      ask(toRedrive: customer)
      guard strikesRedrives, trial.choices.chance(partsPerMillion: 500_000) else { continue }
      run.strike(Self.service, at: .replied, occurrence: 1)
    }
    redriveAgain()
  }

  private func ask(toRedrive customer: String) {
    let words: Text = "redrive the parcels of \(customer)"
    let request = trial.send(DispatchRequest.redrive(customer: customer), to: Self.service, client: 2, words)
    redrives.append((customer, request))
    if isCalm { operatorRequests.add(request) }
  }

  /// Operators who were not answered ask again.
  private func redriveAgain() {
    for (customer, request) in redrives where trial.replies[request.number] == nil {
      guard trial.isUp[Self.service], trial.isInterrupted(request) else { continue }
      redrives.removeAll { $0.request.number == request.number }
      ask(toRedrive: customer)
    }
  }

  // MARK: The end

  func closeInCalm(withinMilliseconds limit: Int = DispatchBounds.settleMilliseconds) throws {
    try trial.always {
      try run.endFaults()
      try feed.finish(withinMilliseconds: limit, also: lookAfter)
      let end = trial.nowMilliseconds + limit
      while trial.nowMilliseconds < end {
        if case .holds = try verdict() { break }
        try feed.step(milliseconds: 100, also: lookAfter)
      }
      try requireAllDispatched()
      try judgeHeldBack()
      trial.crash(Self.service)
      try run.raiseTheFallen()
      try judgeHeldBack()
      try trial.advance(milliseconds: 1_000)
      try requireAllDispatched()
    }
  }

  /// Checks what became of the parcels. If one is missing because it was never polled, the violation says so.
  private func requireAllDispatched() throws {
    guard case .violated(var violation) = try verdict() else { return }
    var ends: [Partition: Int] = [:]
    for entry in feed.told {
      let partition = Partition(entry.topic, Int(stableHash(entry.key) % UInt64(LogBounds.partitions)))
      let offset = ends[partition] ?? 0
      ends[partition] = offset + 1
      guard violation.subjects.first == Subject(.value, entry.value), offset >= read[partition] ?? 0 else {
        continue
      }
      violation.seen += " n\(Self.service) never polled it: it is at offset \(offset) of \(partition)."
      violation.subjects.insert(
        contentsOf: [Subject(.partition, partition), Subject(.group, ConsumerGroup.dispatch)], at: 0)
    }
    try run.demand(.violated(violation), nodes: [Self.service, Self.carrier])
  }

  private func verdict() throws -> Verdict {
    let letters = try run.records(of: Parcel.deadLetters).joined().map { (id: $0.value, customer: $0.key) }
    return rules.checkEnd(refused: Set(refused.values), letters: letters)
  }

  /// Dispatch knows what it holds back.
  private func judgeHeldBack() throws {
    for customer in Self.customers {
      let reply: DispatchReply = try run.ask(DispatchRequest.heldBack(customer: customer), Self.service)
      guard case .heldBack(let count) = reply else {
        throw Violation(
          .answerFitsTheRequest,
          seen: """
            n\(Self.service) was asked how many parcels of \(customer) it holds back and answered \
            \(ServiceWords.quoted(reply)), which is not a valid reply to that request.
            """,
          subjects: [Subject(.key, customer)], nodes: [NodeID(Self.service)])
      }
      guard count != rules.waiting(of: customer) else { continue }
      throw Violation(
        .heldBackCountIsCorrect,
        seen: """
          In the fault-free period, n\(Self.service) reported \(count) held-back parcels of \(customer), \
          but \(rules.waiting(of: customer)) are undelivered.
          """,
        subjects: [Subject(.key, customer)], nodes: [NodeID(Self.service)])
    }
  }
}
