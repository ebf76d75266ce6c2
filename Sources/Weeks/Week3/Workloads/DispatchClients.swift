import LabKit
import Runner
import Workloads

/// Parcels that reach the log, a carrier that rejects some of them, and an operator who redrives those.
final class DispatchClients: Workload {
  static let carrier: Int = NodeID.carrier.number
  static let service: Int = 3
  /// Three customers per partition, with similar names. The usual six are in only two partitions.
  private static let spreadCustomers: [String] = (0..<LogBounds.partitions).flatMap { number in
    (1...200).map { "ana\($0)" }.filter { Partition(ofCustomer: $0).number == number }.prefix(3)
  }

  let trial: Trial
  let checker: DispatchChecker
  var restMilliseconds: ClosedRange<Int> = 0...40
  /// The percentage of parcels that are rejected a few times.
  var rejectedPercent: Int = 10
  /// The percentage of poison parcels, which are always rejected. A customer has one at a time.
  var poisonPercent: Int = 0
  /// Whether the audit redrives customers. The first scenarios come before the service can do that.
  var auditsRedrives: Bool = false
  /// Whether the audit waits a long time, after which held-back parcels must still be held back.
  var holdsLong: Bool = false
  /// How soon after the faults every parcel must be accepted or dead-lettered.
  var settleMilliseconds: Int = DispatchBounds.settleMilliseconds
  private let feed: LogFeed
  private(set) var customers: [String]
  /// How often the carrier may reject a parcel that it takes in the end. With faults, each rejection may arrive twice.
  private let maxTransientRejections: Int
  /// Whether the service may crash while it answers a redrive.
  private var crashesInRedrives: Bool = false
  private var parcelCount: Int = 0
  private var nextParcelMilliseconds: Int = 0
  /// The operator's queries, each of which leads to a redrive if parcels are held back.
  private var queries: [(customer: String, request: SentRequest)] = []
  private var redrives: [(customer: String, request: SentRequest)] = []
  private var redrivenTwice: Set<String> = []

  init(_ trial: Trial, isFaultFree: Bool) {
    self.trial = trial
    feed = LogFeed(trial)
    checker = DispatchChecker(trial, feed: feed, isFaultFree: isFaultFree)
    customers = Swarm(trial).shape(
      "customers", ["ana", "ben", "eve", "kim", "lee", "max"], or: Self.spreadCustomers, Self.spreadCustomers)
    maxTransientRejections = (DispatchBounds.leastAttempts - 1) / (isFaultFree ? 1 : 2)
    if isFaultFree { trial.cancelHandOver() }
  }

  var invariants: [Invariant] { [Invariant(.outcomes, checker.checkProvidedNodes)] }

  var hasRedriven: Bool { !redrives.isEmpty }

  private var blockedCustomers: [String] { checker.poisonParcels.keys.sorted() }

  // MARK: Parcels

  func step(until end: Int) throws {
    if trial.nowMilliseconds >= nextParcelMilliseconds { addRandomParcel() }
    try pass(milliseconds: trial.moment(before: end))
  }

  func pass(milliseconds: Int) throws { try feed.step(milliseconds: milliseconds, also: runOperator) }

  private func addRandomParcel() {
    nextParcelMilliseconds = trial.nowMilliseconds + trial.choices.next(in: restMilliseconds)
    let customer = trial.choices.element(of: customers)
    let choice = trial.choices.next(in: 0...99)
    let rejections = trial.choices.next(in: 1...maxTransientRejections)
    guard trial.takesRequest(about: [customer]) else { return }
    if choice < poisonPercent, checker.poisonParcels[customer] == nil {
      poisonNextParcel(of: customer)
    } else if choice >= 100 - rejectedPercent {
      arrange(.reject(id: nextParcelID, times: rejections))
    }
    addParcel(for: customer)
    if Swarm(trial).shapeHas("held-back-queries"), parcelCount % 8 == 0, trial.isUp[Self.service] {
      checker.record(query: send(.heldBack(customer: customer)), about: customer)
    }
  }

  var nextParcelID: String { "p\(parcelCount + 1)" }

  func addCustomers(_ count: Int) { customers += (1...count).map { "guest\($0)" } }

  func poisonNextParcel(of customer: String) {
    trial.note(operation: "poison-parcel")
    checker.record(poison: nextParcelID, of: customer)
    arrange(.reject(id: nextParcelID, times: .max))
  }

  func addParcel(for customer: String) {
    let id = nextParcelID
    parcelCount += 1
    trial.note(operation: "parcel")
    checker.record(parcel: id, of: customer)
    feed.add(.init(topic: Parcel.topic, key: customer, value: id))
  }

  /// Adds many parcels at once, and slows the carrier down.
  func flood(parcels: Int, carrierMilliseconds: Int) {
    arrange(.work(milliseconds: carrierMilliseconds))
    trial.note(operation: "flood")
    for _ in 0..<parcels { addRandomParcel() }
  }

  func arrange(_ request: CarrierRequest) { trial.arrange(request, at: Self.carrier) }

  // MARK: The operator

  /// Asks about a customer with a poison parcel. If parcels are held back, the operator then fixes and redrives them.
  func inspectBlockedCustomer() {
    guard !blockedCustomers.isEmpty, trial.isUp[Self.service] else { return }
    let customer = trial.choices.element(of: blockedCustomers)
    if trial.takes(.request) { queries.append((customer, send(.heldBack(customer: customer)))) }
  }

  private func runOperator() throws {
    try checker.checkOperatorRequests()
    for query in queries {
      guard let reply: DispatchReply = try query.request.reply() else { continue }
      queries.removeAll { $0.request === query.request }
      guard case .heldBack(1...) = reply, let id = checker.fixPoisonParcel(of: query.customer) else {
        continue
      }
      arrange(.reject(id: id, times: trial.choices.next(in: 0...maxTransientRejections)))
      redrive(query.customer)
      if crashesInRedrives, trial.choices.chance(partsPerMillion: 500_000) {
        trial.planCrash(of: Self.service, at: .replied)
      }
    }
    for lost in redrives
    where !lost.request.isAnswered && lost.request.isInterrupted && trial.isUp[Self.service] {
      redrives.removeAll { $0.request === lost.request }
      sendRedrive(of: lost.customer)
    }
  }

  func fixAndRedrive(_ customer: String) {
    if let id = checker.fixPoisonParcel(of: customer) { arrange(.reject(id: id, times: 0)) }
    redrive(customer)
  }

  private func redrive(_ customer: String) {
    trial.note(operation: "redrive")
    checker.recordRedrive(of: customer)
    sendRedrive(of: customer)
  }

  private func sendRedrive(of customer: String) {
    let request = send(.redrive(customer: customer))
    redrives.append((customer, request))
    checker.record(redrive: request, about: customer)
  }

  private func send(_ request: DispatchRequest) -> SentRequest {
    trial.send(request, to: Self.service, client: 2, afterMicroseconds: 1)
  }

  // MARK: Phases

  func injectFaults(rounds: Int) throws {
    // The log crashes only between handlers, so that it holds each parcel once.
    let nemesis = Nemesis(
      Swarm(trial),
      FaultTargets(
        crashable: [Self.service], crashableBetweenHandlers: [NodeID.log.number],
        connected: Array(trial.nodes)))
    nemesis.preferredVictim = { Self.service }
    nemesis.add("redrive") { [unowned self] _ in inspectBlockedCustomer() }
    crashesInRedrives = true
    auditsRedrives = true
    checker.hasUnreliableNetwork = nemesis.disturbsNetwork
    checker.countsReceivedRejections = !nemesis.disturbsNetwork
    try nemesis.run(rounds: rounds, milliseconds: roundMilliseconds) { try work(milliseconds: $0) }
    // A flood ends with the faults.
    arrange(.work(milliseconds: 0))
  }

  func continueScript() throws {
    poisonPercent = 8
    rejectedPercent = 10
    try injectFaults(rounds: 6)
  }

  func requireGoals() throws {
    try settle(withinMilliseconds: settleMilliseconds)
    trial.crash(Self.service)
    try trial.endCrashes()
    try checker.requireHeldBackCounts(of: customers)
    try trial.advance(milliseconds: 1_000)
    try checker.requireAllDispatched(checker.verdict())
  }

  /// New parcels show whether the service remembers its holds and offsets, and redrives whether it has the held-back parcels.
  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    try checker.requireHeldBackCounts(of: customers)
    if holdsLong, !blockedCustomers.isEmpty {
      try trial.waitLong()
      trial.skipYear(at: [Self.service])
    }
    for customer in customers.prefix(Self.spreadCustomers.count) { addParcel(for: customer) }
    try settle()
    guard auditsRedrives, !blockedCustomers.isEmpty else { return }
    let customer = trial.choices.element(of: blockedCustomers)
    // A redrive of a customer without held-back parcels must not affect the others.
    redrive(customer + "x")
    if trial.choices.chance(partsPerMillion: 300_000) { try redriveWithoutFix(customer) }
    fixAndRedrive(customer)
    addParcel(for: customer)
    try settle()
  }

  /// Redrives a customer whose poison parcel is not fixed, and waits until the service has given up again.
  private func redriveWithoutFix(_ customer: String) throws {
    redrive(customer)
    let end = trial.nowMilliseconds + DispatchBounds.settleMilliseconds
    repeat {
      try pass(milliseconds: DispatchBounds.answerMilliseconds)
    } while try checker.heldBackCount(of: customer) == 0 && trial.nowMilliseconds < end
    try settle()
  }

  /// Waits until every parcel is accepted or dead-lettered, and has the held-back counts checked.
  func settle(withinMilliseconds limit: Int = DispatchBounds.settleMilliseconds) throws {
    try feed.finish(withinMilliseconds: limit, also: runOperator)
    let end = trial.nowMilliseconds + trial.timeLimit(limit)
    while trial.nowMilliseconds < end, try checker.verdict() != .holds { try pass(milliseconds: 100) }
    let verdict = try checker.verdict()
    if checker.retriedCustomers.isEmpty { try checker.requireAllDispatched(verdict) }
    for customer in customers {
      let count = try checker.heldBackCount(of: customer)
      if checker.mayHaveGivenUpAgain(on: customer, holdingBack: count),
        redrivenTwice.insert(customer).inserted
      {
        redrive(customer)
        try pass(milliseconds: DispatchBounds.answerMilliseconds)
        return try settle(withinMilliseconds: limit)
      }
      if verdict == .holds { try checker.check(heldBackCount: count, of: customer) }
    }
    try checker.requireAllDispatched(verdict)
  }
}

extension Partition {
  /// The partition that has a customer's parcels.
  init(ofCustomer customer: String) {
    self.init(Parcel.topic, Int(stableHash(customer) % UInt64(LogBounds.partitions)))
  }
}
