import Checkers
import LabKit
import Runner
import Workloads

/// The view service of stage 2F: it hands out views of who the members are, to each node at a time of its own, and again
/// until the node has settled it. It is never wrong, and there is one change at a time.
final class ViewService {
  private struct Delivery {
    var requests: [SentRequest]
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

  /// Opens a change, or opens it again. `lost`: members that are lost permanently.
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
        if let answered = delivery.requests.first(where: \.isAnswered), let time = answered.replyMicroseconds,
          let reply: StoreReply = try answered.reply()
        {
          try take(reply, from: node)
          (settledBoots[node], settledMicroseconds[node]) = (delivery.boot, time)
          if next != nil { updateChange { $0.settledMicroseconds[NodeID(node)] = time } }
          continue
        }
        let age = trial.nowMilliseconds - delivery.sentMilliseconds
        guard delivery.boot != trial.boots[node] || age >= Self.patienceMilliseconds else { continue }
      }
      guard let view = views.last else { return }
      let request = trial.send(StoreRequest.view(view), to: node, client: Self.client)
      let earlier = deliveries[node].map { $0.boot == trial.boots[node] ? $0.requests : [] } ?? []
      deliveries[node] = Delivery(
        requests: earlier + [request], boot: trial.boots[node], sentMilliseconds: trial.nowMilliseconds)
    }
  }

  private func take(_ reply: StoreReply, from node: Int) throws {
    try ViewChecker().requireSettled(reply, view: number, from: node)
    settled.insert(node)
    if repeatsOldViews { repeatPreviousView(to: node) }
  }

  /// Delivers a delayed copy of the view before the current one, which needs no reply.
  func repeatPreviousView(to node: Int) {
    guard views.count == 2 else { return }
    trial.send(StoreRequest.view(views[0]), to: node, client: Self.client, isStep: true)
  }
}
