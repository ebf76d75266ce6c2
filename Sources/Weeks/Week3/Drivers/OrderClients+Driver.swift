import LabKit
import Runner
import WeekSupport
import Workloads

extension OrderClients: StageDriver {
  func endureFaults(rounds: Int) throws {
    auditsCancellation = trial.isComposed
    let nodes = [Self.log, Self.service]
    let nemesis = Nemesis(Swarm(trial), FaultTargets(crashable: nodes, connected: nodes))
    nemesis.preferredVictim = { Self.service }
    if nemesis.disturbsNetwork {
      nemesis.add("catalogue-partition") { [unowned self] _ in
        isCatalogueInReach = false
        trial.isolate([Self.catalogue])
      }
    }
    if trial.isComposed {
      nemesis.add("catalogue-unreliable") { [unowned self] _ in
        isCatalogueInReach = false
        run.disturb(Self.catalogue, Self.service)
      }
    }
    nemesis.didHeal = { [unowned self] in
      guard !isCatalogueInReach else { return }
      if trial.isComposed {
        trial.command(.setLink(from: Self.catalogue, to: Self.service, LinkProfile()))
        trial.command(.setLink(from: Self.service, to: Self.catalogue, LinkProfile()))
      }
      catalogueIsBack()
    }
    try nemesis.run(rounds: rounds, milliseconds: 50...700, work: work(milliseconds:))
  }

  func takeOver() throws {
    try endureFaults(rounds: Trial.roundsAfterHandOver)
    try closeInCalm()
  }

  /// Uses old keys and order ids again, and places a new order, which must get a new id.
  func audit() throws {
    try trial.restartForAudit(trial.nodes)
    for old in trial.sample(asked, each: 3) {
      let isOther = trial.choices.chance(partsPerMillion: 300_000)
      let order = Order(item: old.order.item, quantity: old.order.quantity + (isOther ? 1 : 0))
      openPlace(user: old.user, key: old.key, order, by: nil)
    }
    for id in trial.sample(ids, each: 1) { ask(.cancel(id: id), by: nil) }
    openPlace(user: "ana", key: "audit", Order(item: "book", quantity: 1), by: nil)
    try settle()
    try requirePublished(checkedOrders(), withinMilliseconds: OrderBounds.publishMilliseconds)
    if auditsCancellation { try requireAtomicCancellation() }
    if Swarm(trial).samples("progress", oneIn: 5) { try requireDurableProgress() }
  }

  /// Crashes the service if it has an effect before it persists a cancellation. The user does not retry, because that would
  /// make a premature event true.
  private func requireAtomicCancellation() throws {
    guard let id = ids.last else { return }
    abandonsRequests = true
    run.strikeHalfway(Self.service)
    ask(.cancel(id: id), by: nil)
    try trial.pass(milliseconds: 50)
    try run.raiseTheFallen()
    try settle()
    try requirePublished(checkedOrders(), withinMilliseconds: OrderBounds.publishMilliseconds)
  }
}
