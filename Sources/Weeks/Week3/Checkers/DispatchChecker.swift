import Checkers
import LabKit
import Runner
import Workloads

/// Follows each parcel from the log to the carrier or the dead-letter queue, and checks the held-back counts.
final class DispatchChecker: ServiceChecker {
  private static let service: Int = DispatchClients.service

  let trial: Trial
  let defaultNodes: [Int] = [service]
  /// Whether the limit on rejections is checked despite crashes. The network must be reliable.
  var countsReceivedRejections: Bool = false
  /// Whether rejections may be delayed until after a redrive.
  var hasUnreliableNetwork: Bool = false
  /// By customer, the parcel that the carrier always rejects.
  private(set) var poisonParcels: [String: String] = [:]
  /// The customers that may be held back again because of delayed rejections, which look like new ones.
  private(set) var retriedCustomers: Set<String> = []
  private let isFaultFree: Bool
  private let feed: LogFeed
  private let prober: Prober
  private var rules: ParcelRules
  private var receivedRejections = ReceivedRejections()
  private var consecutiveRejections = ConsecutiveRejections()
  private var operatorRequests = OperatorRequests()
  /// The queries for held-back counts whose replies are still to be checked.
  private var queries: [(customer: String, request: SentRequest)] = []
  /// The offsets of each customer's parcels in its partition.
  private var offsets: [String: [Int]] = [:]
  private var partitionSizes: [Partition: Int] = [:]
  /// How far each partition was polled.
  private var polled: [Partition: Int] = [:]
  /// The customers that have had a poison parcel. Their parcels may be held back, and then are not in flight.
  private var poisonedCustomers: Set<String> = []
  /// The poison parcels that the carrier accepts by now.
  private var fixedParcels: Set<String> = []
  /// Since when the service has reported each customer as held back, in microseconds.
  private var heldBackSince: [String: Int] = [:]

  init(_ trial: Trial, feed: LogFeed, isFaultFree: Bool) {
    self.trial = trial
    self.feed = feed
    self.isFaultFree = isFaultFree
    prober = Prober(trial, client: 3, timeoutMilliseconds: DispatchBounds.answerMilliseconds)
    // By the time that the last rejection arrives, the service may have made two more attempts.
    rules = ParcelRules(
      leastAttempts: DispatchBounds.leastAttempts,
      mostAttempts: isFaultFree ? DispatchBounds.mostAttempts + 2 : nil,
      mayHearTwice: !isFaultFree)
  }

  // MARK: What the workload does

  func record(parcel id: String, of customer: String) {
    let partition = Partition(ofCustomer: customer)
    offsets[customer, default: []].append(partitionSizes[partition] ?? 0)
    partitionSizes[partition, default: 0] += 1
    rules.expect(id, of: customer)
  }

  func record(poison id: String, of customer: String) {
    poisonedCustomers.insert(customer)
    poisonParcels[customer] = id
  }

  /// Notes that a customer's poison parcel is fixed, and returns its id; nil if there is none.
  func fixPoisonParcel(of customer: String) -> String? {
    guard let id = poisonParcels.removeValue(forKey: customer) else { return nil }
    fixedParcels.insert(id)
    return id
  }

  func recordRedrive(of customer: String) {
    rules.redrive(customer)
    receivedRejections.reset(customer)
    consecutiveRejections.reset(customer)
    heldBackSince[customer] = nil
  }

  /// Notes that the carrier has accepted all of a redriven customer's parcels, so that later ones count as in flight.
  func recordRecovery(of customer: String) {
    precondition(rules.waiting(of: customer) == 0)
    poisonedCustomers.remove(customer)
  }

  func record(redrive request: SentRequest, about customer: String) {
    if isFaultFree { operatorRequests.add(request, "redrive the parcels of \(customer)") }
  }

  func record(query request: SentRequest, about customer: String) {
    operatorRequests.add(request, "count the held-back parcels of \(customer)")
    queries.append((customer, request))
  }

  // MARK: The log and the carrier

  func checkProvidedNodes(_ event: TraceEvent) throws {
    try blaming([Self.service, DispatchClients.carrier]) {
      if countsReceivedRejections { try receivedRejections.see(event, service: Self.service) }
      guard case .output(let body) = event.kind else { return }
      if let effect = try? CarrierEffect(wireBytes: body) { return try check(effect, at: event.microseconds) }
      switch try? LogNews(wireBytes: body) {
      case .read(let partition, let next) where partition.topic == Parcel.topic:
        polled[partition] = max(next, polled[partition] ?? 0)
        try requireFewInFlight()
      case .appended(let record, Parcel.deadLetters):
        noteActivity(Parcel(record))
        try rules.noteLetter(record.value, of: record.key)
      default: break
      }
    }
  }

  private func check(_ effect: CarrierEffect, at time: Int) throws {
    let parcel = effect.parcel
    noteActivity(parcel)
    if let since = heldBackSince[parcel.customer] {
      // An earlier attempt may still be in flight.
      let graceMilliseconds = isFaultFree ? 500 : 5_000
      try require(
        time - since <= graceMilliseconds * 1_000,
        .onlyHeldBackParcelsAreDeadLettered.headed(
          "Held-back parcels wait for a redrive",
          rule: "Held-back parcels must not go to the carrier before a redrive."),
        """
        n\(Self.service) handed over \(parcel.id) of \(parcel.customer) \((time - since) / 1_000) ms \
        after it had reported that customer's parcels as held back.
        """, about: [Subject(.value, parcel.id), Subject(.key, parcel.customer)])
    }
    if effect.isTaken { return try rules.noteTaken(parcel.id, of: parcel.customer) }
    try rules.noteRejected(parcel.id, atMicroseconds: time)
    if isFaultFree { try consecutiveRejections.add(parcel, at: time) }
    if countsReceivedRejections, trial.isUp[Self.service] { receivedRejections.add(parcel, at: time) }
  }

  private func noteActivity(_ parcel: Parcel) {
    if hasUnreliableNetwork, fixedParcels.contains(parcel.id) { retriedCustomers.insert(parcel.customer) }
  }

  private func requireFewInFlight() throws {
    let limit = DispatchBounds.mostInHand
    let polledCount = polled.values.reduce(0, +)
    if isFaultFree {
      return try require(
        inFlight(of: polledCount) <= limit, .parcelsInFlightAreBounded,
        """
        At most \(limit) parcels may be in flight. n\(Self.service) has polled \
        \(polledCount) parcels and the carrier has accepted \(rules.takenCount), so \
        \(inFlight(of: polledCount)) are in flight.
        """)
    }
    // With faults, a poll's reply may never reach the service. It certainly has the parcels that it has committed.
    let lag = Int(trial.statuses[NodeID.log.number][1])
    let committed = min(polledCount, feed.appended.count - lag)
    try require(
      inFlight(of: committed) <= limit, .parcelsInFlightAreBounded,
      """
      At most \(limit) parcels may be in flight, also after a restart or a \
      rebalance. n\(Self.service) has committed \(committed) parcels, of which \
      \(inFlight(of: committed)) are still in flight.
      """)
  }

  /// Of the first `count` parcels, at least so many are neither accepted nor held back.
  private func inFlight(of count: Int) -> Int {
    poisonedCustomers.reduce(count - rules.takenCount) { count, customer in
      let next = polled[Partition(ofCustomer: customer)] ?? 0
      let unpolled = offsets[customer, default: []].count { $0 >= next }
      return count - (rules.waiting(of: customer) - unpolled)
    }
  }

  /// Whether every parcel is accepted or dead-lettered by now.
  func verdict() throws -> Verdict {
    let letters = try prober.records(of: Parcel.deadLetters).joined().map { (id: $0.value, customer: $0.key) }
    return rules.checkEnd(refused: Set(poisonParcels.values), letters: letters)
  }

  /// Throws a verdict's violation. If a parcel is missing because it was never polled, the violation says so.
  func requireAllDispatched(_ verdict: Verdict) throws {
    guard case .violated(var violation) = verdict else { return }
    var sizes: [Partition: Int] = [:]
    for entry in feed.appended {
      let partition = Partition(ofCustomer: entry.key)
      let offset = sizes[partition] ?? 0
      sizes[partition] = offset + 1
      guard violation.subjects.first == Subject(.value, entry.value), offset >= polled[partition] ?? 0 else {
        continue
      }
      violation.seen += " n\(Self.service) never polled it: it is at offset \(offset) of \(partition)."
      violation.subjects.insert(
        contentsOf: [Subject(.partition, partition), Subject(.group, ConsumerGroup.dispatch)], at: 0)
    }
    try require(.violated(violation), at: [Self.service, DispatchClients.carrier])
  }

  /// Requires a parcel that was never held back to be missing from the dead-letter queue.
  func requireNoDeadLetter(for parcel: Parcel) throws {
    let letters = try prober.records(of: Parcel.deadLetters).joined().map { Parcel($0) }
    try require(
      !letters.contains(parcel), .onlyHeldBackParcelsAreDeadLettered,
      "Parcel \(parcel.id) of \(parcel.customer) is in the dead-letter queue, but the carrier accepted it.",
      about: [Subject(.value, parcel.id), Subject(.key, parcel.customer)])
  }

  // MARK: Held-back counts

  /// Checks the replies to the operator so far, and that none is overdue.
  func checkOperatorRequests() throws {
    // Only a poison parcel is rejected often enough to be held back.
    for query in queries where !poisonedCustomers.contains(query.customer) {
      guard case .heldBack(let count) = try query.request.reply(as: DispatchReply.self) else { continue }
      try require(
        count == 0, .heldBackCountIsCorrect,
        """
        n\(Self.service) reported \(count) held-back parcels of \(query.customer), but none of that customer's parcels was \
        rejected often enough to give up. Parcels that wait for their turn are not held back.
        """, about: [Subject(.key, query.customer)])
    }
    queries.removeAll { $0.request.isAnswered }
    try operatorRequests.requireAnswers(withinMilliseconds: DispatchBounds.answerMilliseconds, in: trial)
  }

  func requireHeldBackCounts(of customers: [String]) throws {
    for customer in customers { try check(heldBackCount: heldBackCount(of: customer), of: customer) }
  }

  /// Asks the service.
  func heldBackCount(of customer: String) throws -> Int {
    let reply: DispatchReply = try prober.ask(DispatchRequest.heldBack(customer: customer), at: Self.service)
    if case .heldBack(let count) = reply { return count }
    throw violation(
      .answerFitsTheRequest,
      """
      n\(Self.service) was asked how many parcels of \(customer) it holds back and answered \
      \(ServiceWords.quoted(reply)), which is not a valid reply to that request.
      """, about: [Subject(.key, customer)])
  }

  /// A rejection does not say which attempt it answers, so delayed ones may make the service give up on a fixed parcel.
  func mayHaveGivenUpAgain(on customer: String, holdingBack count: Int) -> Bool {
    let blocked = poisonParcels[customer].map { rules.count(from: $0, of: customer) } ?? 0
    return count > blocked && retriedCustomers.contains(customer)
  }

  func check(heldBackCount count: Int, of customer: String) throws {
    if count > 0, heldBackSince[customer] == nil { heldBackSince[customer] = trial.nowMicroseconds }
    try require(
      count == rules.waiting(of: customer), .heldBackCountIsCorrect,
      """
      In the fault-free period, n\(Self.service) reported \(count) held-back parcels of \(customer), \
      but \(rules.waiting(of: customer)) are undelivered.
      """, about: [Subject(.key, customer)])
  }
}
