import LabKit
import Runner
import Workloads

/// The values that a seed's clients write.
enum StoreValues {
  case unique
  /// Many writes have the same value, or the empty one.
  case repeated
  case long

  init(_ swarm: Swarm) { self = swarm.shape("values", .unique, or: .repeated, .repeated, .long) }

  /// The value of a write whose usual value is `usual`.
  func value(_ usual: String, _ choices: inout RandomStream) -> String {
    switch self {
    case .unique: usual
    case .repeated: choices.element(of: ["", "tea", "tea", usual])
    case .long: String(repeating: "차/tea|", count: 30) + usual
    }
  }
}

extension Swarm {
  /// Keys that are empty, contain separators, or look like the disk keys of other things.
  private static let unusualKeys: [String] = [
    "", "/", "cart/1", "cart/1/2", "cart:1|2", "cart-1_2.3", "장바구니#1", "hint/1/cart0", "view", "0",
  ]

  /// The names of a seed's keys.
  func storeKeys(count: Int) -> [String] {
    guard count <= Self.unusualKeys.count, shapeHas("unusual-keys") else {
      return names("keys", (0..<count).map(StoreClients.key))
    }
    return Array(trial.choices.shuffled(Self.unusualKeys).prefix(count))
  }

  /// Whether the run follows another script of its scenario, which then runs to its end.
  func choosesScript(_ name: String, oneIn period: Int) -> Bool {
    guard shapeHas(name, oneIn: period) else { return false }
    trial.cancelHandOver()
    return true
  }

  /// A nemesis for all nodes. If that is allowed, their wall clocks disagree and jump in some runs.
  func storeNemesis(allowsWrongClocks: Bool) -> Nemesis {
    let nemesis = Nemesis(self, FaultTargets(allOf: trial))
    guard allowsWrongClocks, shapeHas("wrong-clocks") else { return nemesis }
    let limit = ClockBounds.jumpMilliseconds * 1_000 / 2
    let jump: Nemesis.Fault = { [trial] node in
      let offset = trial.choices.next(in: -limit...limit)
      trial.command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: offset))
    }
    for node in trial.nodes { jump(node) }
    nemesis.add("clock-jump", jump)
    return nemesis
  }
}
