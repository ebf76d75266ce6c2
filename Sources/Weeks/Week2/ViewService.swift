import Checkers
import LabKit
import Runner
import Workloads

/// The view service of stage 2F: it hands out views of who the members are, to each node at a time of its own, and again
/// until the node has settled it. It is never wrong, and there is one change at a time.
final class ViewService {
  private struct Delivery {
    var requests: [Int]
    var boot: Int
    var sentMilliseconds: Int
  }

  private static let client = 99
  private static let patienceMilliseconds = 1_000

  private let trial: Trial
  private(set) var number = 0
  private(set) var members: [Int]
  /// Who the members will be, while a change is under way.
  private(set) var next: [Int]?
  /// Nodes that have left for good.
  private(set) var gone: Set<Int> = []
  /// How long after a view has been made it reaches a node for the first time.
  var delayMilliseconds = 0...300
  /// A node that each view reaches at once.
  var first: Int?
  /// A node that gets no view for now.
  var withheld: Int?
  /// Whether a node that has settled a view then gets a delayed copy of the previous one.
  var repeatsOldViews: Bool = false
  /// The last two views, the older one first.
  private var views: [MembershipView] = []
  private var dueMilliseconds: [Int: Int] = [:]
  private var deliveries: [Int: Delivery] = [:]
  private var settled: Set<Int> = []
  /// The boot in which each node last settled a view.
  private var settledBoots: [Int: Int] = [:]
  /// When each node last settled a view.
  private(set) var settledMicroseconds: [Int: Int] = [:]
  /// Every change so far, to explain a violation.
  private(set) var changes: [MembershipChange] = []

  init(_ trial: Trial) {
    self.trial = trial
    members = Array(1...trial.firstMembers)
    concerned = members
  }

  /// The nodes that are to settle the present view: the members before and after its change, but for those that are gone.
  private(set) var concerned: [Int]

  var isSettled: Bool { settled.isSuperset(of: concerned) }
  var unsettled: [Int] { concerned.filter { !settled.contains($0) } }

  /// Whether a change is open, or its closing view is not settled yet.
  var isChanging: Bool { next != nil || number > 0 && !isSettled }

  /// Makes the current view due at every node.
  func releaseViews() { (first, withheld, dueMilliseconds) = (nil, nil, [:]) }

  /// Two changes one after the other: the spare node joins; then a member of now leaves.
  func joinThenLeave() -> [[Int]] {
    let leaver = trial.choices.element(of: members)
    let joined = members + [trial.nodeCount]
    return [joined, joined.filter { $0 != leaver }]
  }

  /// Opens a change, or opens it again. `lost`: members that have fallen for good.
  func open(_ members: [Int], lost: [Int] = []) {
    if members.contains(where: { !self.members.contains($0) }) { trial.note(operation: "join") }
    if self.members.contains(where: { !members.contains($0) }) { trial.note(operation: "leave") }
    gone.formUnion(lost)
    recordOpening(of: members.sorted().map { NodeID($0) })
    next = members.sorted()
    concerned = Set(self.members + members).subtracting(gone).sorted()
    handOut()
  }

  /// Closes the change that is under way.
  func close() {
    updateChange { $0.closedMicroseconds = trial.nowMicroseconds }
    members = next ?? members
    next = nil
    handOut()
  }

  /// Notes where the members place keys after the last change.
  func record(replicas: [[Int]], of keys: some Sequence<String>) {
    updateChange { change in
      for (key, nodes) in zip(keys, replicas) { change.newReplicas[key] = nodes.map { NodeID($0) } }
    }
  }

  /// Whether a node has restarted since it last settled a view.
  func hasRestarted(_ node: Int) -> Bool { settledBoots[node].map { $0 != trial.boots[node] } ?? false }

  private func recordOpening(of newMembers: [NodeID]) {
    guard next == nil else {
      return updateChange { ($0.view, $0.newMembers, $0.settledMicroseconds) = (number + 1, newMembers, [:]) }
    }
    var change = MembershipChange(
      view: number + 1, from: members.map { NodeID($0) }, to: newMembers,
      openedMicroseconds: trial.nowMicroseconds)
    change.oldReplicas = changes.last?.newReplicas ?? [:]
    changes.append(change)
  }

  private func updateChange(_ update: (inout MembershipChange) -> Void) {
    if let last = changes.indices.last { update(&changes[last]) }
  }

  private func handOut() {
    number += 1
    let view = MembershipView(
      number: number, members: members.map { NodeID($0) }, next: next?.map { NodeID($0) })
    views = views.suffix(1) + [view]
    deliveries = [:]
    settled = []
    for node in concerned {
      let delay = trial.choices.next(in: delayMilliseconds)
      dueMilliseconds[node] = trial.nowMilliseconds + (node == first ? 0 : delay)
    }
  }

  /// Hears who has settled the view, and asks the others that are up, or `only` one of them.
  func serve(only: Int? = nil) throws {
    for node in unsettled where node != withheld && trial.isUp[node] && node == only ?? node {
      guard trial.nowMilliseconds >= dueMilliseconds[node, default: 0] else { continue }
      if let delivery = deliveries[node] {
        // It may answer any of the times that it was asked.
        if let reply = delivery.requests.lazy.compactMap({ self.trial.replies[$0] }).first {
          try take(StoreReply(wireBytes: reply.body), from: node)
          (settledBoots[node], settledMicroseconds[node]) = (delivery.boot, reply.timeMicroseconds)
          if next != nil { updateChange { $0.settledMicroseconds[NodeID(node)] = reply.timeMicroseconds } }
          continue
        }
        let age = trial.nowMilliseconds - delivery.sentMilliseconds
        guard delivery.boot != trial.boots[node] || age >= Self.patienceMilliseconds else { continue }
      }
      guard let view = views.last else { return }
      let request = trial.request(StoreRequest.view(view), to: node, client: Self.client, isStep: false)
      let earlier = deliveries[node].map { $0.boot == trial.boots[node] ? $0.requests : [] } ?? []
      deliveries[node] = Delivery(
        requests: earlier + [request], boot: trial.boots[node], sentMilliseconds: trial.nowMilliseconds)
    }
  }

  private func take(_ reply: StoreReply, from node: Int) throws {
    guard case .settled(let number) = reply else {
      throw Violation(
        .viewReply,
        seen: "n\(node) must answer a view with `settled`, but it sent a different reply.",
        subjects: [Subject(.view, self.number)], nodes: [NodeID(node)])
    }
    guard number == self.number else {
      throw Violation(
        .viewReply,
        seen: "n\(node) was sent view \(self.number), but its `settled` reply names view \(number).",
        subjects: [Subject(.view, self.number)], nodes: [NodeID(node)])
    }
    settled.insert(node)
    if repeatsOldViews { repeatPreviousView(to: node) }
  }

  /// Delivers a delayed copy of the view before the current one, which needs no reply.
  func repeatPreviousView(to node: Int) {
    guard views.count == 2 else { return }
    _ = trial.request(StoreRequest.view(views[0]), to: node, client: Self.client)
  }
}

extension StoreClients {
  /// Changes the members while the clients work, and waits until the change is closed. The clients ask members, and, from when
  /// it is closed, the new ones.
  ///
  /// `lost`: members that have fallen for good. `during` is called now and then with how long the change has been open, and
  /// says whether something still keeps nodes from each other. `whenClosing` is called before any node has the closing view.
  func change(
    _ service: ViewService, to members: [Int], lost: [Int] = [],
    during: (_ milliseconds: Int) throws -> Bool = { _ in false }, whenClosing: () throws -> Void = {}
  ) throws {
    // Shrinking may have dropped the crash. A lost node gets no more views, so it would acknowledge writes under its old one.
    try trial.always { for node in lost where trial.isUp[node] { trial.crash(node) } }
    service.open(members, lost: lost)
    try finishChange(service, during: during, whenClosing: whenClosing)
  }

  /// Continues a change until its closing view is settled.
  func finishChange(
    _ service: ViewService, during: (_ milliseconds: Int) throws -> Bool, whenClosing: () throws -> Void = {}
  ) throws {
    if service.next != nil {
      try settle(service, during)
      service.close()
      reachable = service.concerned
      try whenClosing()
    }
    try settle(service, during)
    reachable = service.members
    let departures = service.concerned.filter { !reachable.contains($0) }.compactMap {
      service.settledMicroseconds[$0]
    }
    if let first = departures.min() {
      excuseSloppyWrites(acknowledgedSince: first, maxQuorum: departures.count)
    }
  }

  private func settle(_ service: ViewService, _ during: (_ milliseconds: Int) throws -> Bool) throws {
    let start = trial.nowMilliseconds
    var calmSince = start + service.delayMilliseconds.upperBound
    let isSettled = try work(
      until: {
        if try during(trial.nowMilliseconds - start) { calmSince = trial.nowMilliseconds }
        try service.serve()
        return service.isSettled || trial.nowMilliseconds - calmSince > StoreBounds.settleMilliseconds
      }, withinMilliseconds: 120_000)
    guard isSettled, service.isSettled else {
      let who = service.unsettled.map { "n\($0)" }.joined(separator: " ")
      let members = service.members.map { "n\($0)" }.joined(separator: " ")
      let next = service.next?.map { "n\($0)" }.joined(separator: " ")
      let view: Text =
        next.map { "the view that changes the members from \(members) to \($0)" }
        ?? "the view with members \(members)"
      throw Violation(
        .viewSettled,
        seen:
          """
          Every node must reply `settled` to \(view) within a fault-free period of \
          \(StoreBounds.settleMilliseconds / 1_000) s, but \(who) did not.
          """,
        subjects: [Subject(.view, service.number)], nodes: service.unsettled.map { NodeID($0) })
    }
  }
}
