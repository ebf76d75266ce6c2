import LabKit
import Runner
import TestSupport

extension Trial {
  /// A world of three toy nodes in this process, driven as a scenario drives one.
  static func ofToys(seed: UInt64 = 7, alterations: Alterations = .none) -> Trial {
    of(World(ToyNode.self, count: 3, seed: seed), seed: seed, alterations: alterations)
  }

  /// A world of three nodes in this process.
  static func of<Message>(_ world: World<Message>, seed: UInt64, alterations: Alterations = .none) -> Trial {
    let configuration = WorldConfiguration(seed: seed, nodes: 3, program: "toy")
    return Trial(
      world: WorldHere(world), configuration: configuration, recording: .trace,
      alterations: alterations)
  }
}
