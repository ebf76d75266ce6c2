import Checkers
import LabKit
import Runner
import WeekSupport
import Workloads

/// Parcels that come into the log, a carrier that will not take all of them, and an operator.
final class DispatchClients {
  static let carrier = NodeID.carrier.number
  static let service = 3
  /// Three customers per partition, with similar names. The usual six are in only two partitions.
  private static let spreadCustomers: [String] = (0..<LogBounds.partitions).flatMap { number in
    (1...200).map { "ana\($0)" }.filter { partition(of: $0).number == number }.prefix(3)
  }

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
  /// Whether the audit redrives customers. The first scenarios come before the service can do that.
  var auditsRedrives: Bool = false
  /// Whether rejections may be delayed until after a redrive.
  var hasUnreliableNetwork: Bool = false
  let customers: [String]
  /// The offsets of each customer's parcels in its partition.
  private var offsets: [String: [Int]] = [:]
  private var ends: [Partition: Int] = [:]
  /// The poison parcels that were redriven.
  private var redrivenParcels: Set<String> = []
  /// The customers that may be held back again because of delayed rejections, which look like new ones.
  private var retriedCustomers: Set<String> = []
  private var redrivenTwice: Set<String> = []
  /// Since when the service has reported each customer as held back, in microseconds.
  private var heldBackSince: [String: Int] = [:]
  /// The queries for held-back counts that only check the reply.
  private var queries: [(customer: String, request: Int)] = []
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
  private var looks: [OldSentRequest<String>] = []
  private var redrives: [(customer: String, request: OldSentRequest<Text>)] = []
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
    customers = Swarm(trial).shape(
      "customers", ["ana", "ben", "eve", "kim", "lee", "max"], or: Self.spreadCustomers, Self.spreadCustomers)
    receivedRejections.mergesOverlappingAttempts = trial.isComposed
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
    trial.register(self)
    if isCalm { trial.cancelHandOver() }
  }

  private static func partition(of customer: String) -> Partition {
    Partition(Parcel.topic, Int(stableHash(customer) % UInt64(LogBounds.partitions)))
  }

  // MARK: Watching

  private func observe(_ record: TraceRecord, at time: Int) throws {
    try blaming(Self.service, Self.carrier) {
      if countsReceivedRejections { try receivedRejections.see(record, at: time, service: Self.service) }
      guard case .output(_, let body) = record else { return }
      if let effect = try? CarrierEffect(wireBytes: body) {
        noteActivity(effect.parcel)
        try requireNotHeldBack(effect.parcel, at: time)
        if effect.isTaken {
          try rules.noteTaken(effect.parcel.id, of: effect.parcel.customer)
        } else {
          try rules.noteRejected(effect.parcel.id, atMicroseconds: time)
          if countsReceivedRejections, trial.isUp[Self.service] {
            receivedRejections.add(effect.parcel, at: time)
          }
        }
      } else if let news = try? LogNews(wireBytes: body) {
        switch news {
        case .read(let partition, let next) where partition.topic == Parcel.topic:
          try noteRead(partition, next)
        case .appended(let record, Parcel.deadLetters):
          noteActivity(Parcel(record))
          try rules.noteLetter(record.value, of: record.key)
        default: return
        }
      }
    }
  }

  private func noteActivity(_ parcel: Parcel) {
    if hasUnreliableNetwork, redrivenParcels.contains(parcel.id) { retriedCustomers.insert(parcel.customer) }
  }

  private func requireNotHeldBack(_ parcel: Parcel, at time: Int) throws {
    // An earlier attempt may still be in flight.
    let graceMilliseconds = isCalm ? 500 : 5_000
    guard let since = heldBackSince[parcel.customer], time - since > graceMilliseconds * 1_000 else { return }
    throw Violation(
      .onlyHeldBackParcelsAreDeadLettered.headed(
        "Held-back parcels wait for a redrive",
        rule: "Held-back parcels must not go to the carrier before a redrive."),
      seen: """
        n\(Self.service) handed over \(parcel.id) of \(parcel.customer) \((time - since) / 1_000) ms \
        after it had reported that customer's parcels as held back.
        """,
      subjects: [Subject(.value, parcel.id), Subject(.key, parcel.customer)])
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
    poisonedCustomers.reduce(count - rules.takenCount) { count, customer in
      let next = read[Self.partition(of: customer)] ?? 0
      let unpolled = (offsets[customer] ?? []).count { $0 >= next }
      return count - (rules.waiting(of: customer) - unpolled)
    }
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
    let customer = trial.choices.element(of: customers)
    let choice = trial.choices.next(in: 0...99)
    let times = trial.choices.next(in: 1...mostPassingRejections)
    guard trial.takesRequest(about: [customer]) else { return }
    let id = "p\(parcelCount + 1)"
    if choice < refusedPercent, refused[customer] == nil {
      trial.note(operation: "poison-parcel")
      poisonedCustomers.insert(customer)
      refused[customer] = id
      arrange(.reject(id: id, times: .max))
    } else if choice >= 100 - rejectedPercent {
      arrange(.reject(id: id, times: times))
    }
    append(for: customer)
    if trial.isComposed, parcelCount % 8 == 0, trial.isUp[Self.service] { askHeldBack(customer) }
  }

  /// Appends the next parcel to the log.
  func append(for customer: String) {
    parcelCount += 1
    let (id, partition) = ("p\(parcelCount)", Self.partition(of: customer))
    offsets[customer, default: []].append(ends[partition] ?? 0)
    ends[partition, default: 0] += 1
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
    let customers = blockedCustomers
    guard !customers.isEmpty, trial.isUp[Self.service] else { return }
    let customer = trial.choices.element(of: customers)
    guard trial.takes(.request) else { return }
    looks.append(
      trial.send(DispatchRequest.heldBack(customer: customer), to: Self.service, client: 2, customer))
  }

  private func askHeldBack(_ customer: String) {
    let body = DispatchRequest.heldBack(customer: customer)
    let words: Text = "count the held-back parcels of \(customer)"
    let request = trial.send(body, to: Self.service, client: 2, words)
    operatorRequests.add(request)
    queries.append((customer, request.number))
  }

  /// Only a poison parcel is rejected often enough to be held back.
  private func judgeQueries() throws {
    for (customer, request) in queries where !poisonedCustomers.contains(customer) {
      guard let reply = trial.replies[request],
        case .heldBack(let count) = try DispatchReply(wireBytes: reply.body), count != 0
      else { continue }
      throw Violation(
        .heldBackCountIsCorrect,
        seen: """
          n\(Self.service) reported \(count) held-back parcels of \(customer), but none of that customer's parcels was \
          rejected often enough to give up. Parcels that wait for their turn are not held back.
          """,
        subjects: [Subject(.key, customer)], nodes: [NodeID(Self.service)])
    }
    queries.removeAll { trial.replies[$0.request] != nil }
  }

  private func lookAfter() throws {
    try judgeQueries()
    try operatorRequests.requireAnswers(withinMilliseconds: DispatchBounds.answerMilliseconds, in: trial)
    for look in looks {
      guard let reply = trial.replies[look.number] else { continue }
      let customer = look.details
      looks.removeAll { $0.number == look.number }
      guard case .heldBack(1...) = try DispatchReply(wireBytes: reply.body),
        let id = refused.removeValue(forKey: customer)
      else { continue }
      arrange(.reject(id: id, times: trial.choices.next(in: 0...mostPassingRejections)))
      redrivenParcels.insert(id)
      redrive(customer)
      guard strikesRedrives, trial.choices.chance(partsPerMillion: 500_000) else { continue }
      run.strike(Self.service, at: .replied, occurrence: 1)
    }
    redriveAgain()
  }

  /// The customers that have a poison parcel.
  var blockedCustomers: [String] { refused.keys.sorted() }

  /// Lets the carrier accept a customer's poison parcel from now on.
  func fixParcel(of customer: String) {
    guard let id = refused.removeValue(forKey: customer) else { return }
    arrange(.reject(id: id, times: 0))
    redrivenParcels.insert(id)
  }

  func redrive(_ customer: String) {
    trial.note(operation: "redrive")
    rules.redrive(customer)
    receivedRejections.reset(customer)
    heldBackSince[customer] = nil
    ask(toRedrive: customer)
  }

  /// Redrives a customer whose poison parcel is not fixed, and waits until the service has given up again.
  func redriveInVain(_ customer: String) throws {
    redrive(customer)
    let end = trial.nowMilliseconds + DispatchBounds.settleMilliseconds
    repeat {
      try feed.step(milliseconds: DispatchBounds.answerMilliseconds, also: lookAfter)
    } while try heldBack(of: customer) == 0 && trial.nowMilliseconds < end
    try requireAllSettled(withinMilliseconds: DispatchBounds.settleMilliseconds)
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
    try trial.handOverIfPlanned()
    try trial.always {
      try run.endFaults()
      try requireAllSettled(withinMilliseconds: limit)
      trial.crash(Self.service)
      try run.raiseTheFallen()
      try judgeHeldBack()
      try trial.advance(milliseconds: 1_000)
      try requireAllDispatched(verdict())
    }
  }

  /// Waits until every parcel is accepted or dead-lettered, and checks the held-back counts.
  func requireAllSettled(withinMilliseconds limit: Int) throws {
    try feed.finish(withinMilliseconds: limit, also: lookAfter)
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while trial.nowMilliseconds < end {
      if case .holds = try verdict() { break }
      try feed.step(milliseconds: 100, also: lookAfter)
    }
    let verdict = try verdict()
    if retriedCustomers.isEmpty { try requireAllDispatched(verdict) }
    for customer in customers {
      let count = try heldBack(of: customer)
      let blocked = refused[customer].map { rules.count(from: $0, of: customer) } ?? 0
      // A rejection does not say which attempt it answers. Delayed ones may have made the service give up again.
      if count > blocked, retriedCustomers.contains(customer), redrivenTwice.insert(customer).inserted {
        redrive(customer)
        try feed.step(milliseconds: DispatchBounds.answerMilliseconds, also: lookAfter)
        return try requireAllSettled(withinMilliseconds: limit)
      }
      if case .holds = verdict { try judgeHeldBack(count, of: customer) }
    }
    try requireAllDispatched(verdict)
  }

  /// Checks what became of the parcels. If one is missing because it was never polled, the violation says so.
  private func requireAllDispatched(_ verdict: Verdict) throws {
    guard case .violated(var violation) = verdict else { return }
    var ends: [Partition: Int] = [:]
    for entry in feed.told {
      let partition = Self.partition(of: entry.key)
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
  func judgeHeldBack() throws {
    for customer in customers { try judgeHeldBack(heldBack(of: customer), of: customer) }
  }

  private func heldBack(of customer: String) throws -> Int {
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
    return count
  }

  private func judgeHeldBack(_ count: Int, of customer: String) throws {
    if count > 0, heldBackSince[customer] == nil { heldBackSince[customer] = trial.nowMicroseconds }
    guard count != rules.waiting(of: customer) else { return }
    throw Violation(
      .heldBackCountIsCorrect,
      seen: """
        In the fault-free period, n\(Self.service) reported \(count) held-back parcels of \(customer), \
        but \(rules.waiting(of: customer)) are undelivered.
        """,
      subjects: [Subject(.key, customer)], nodes: [NodeID(Self.service)])
  }
}
