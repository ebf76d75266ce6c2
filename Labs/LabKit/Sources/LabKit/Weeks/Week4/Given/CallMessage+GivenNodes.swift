extension CallMessage: GivenMessage {
  public static func givenNodes(beside program: String) -> [GivenNode<CallMessage>] {
    switch program {
    case "breaker", "proxy": ["users", "orders"].map { GivenNode($0, FlakyService.self) }
    default: []
    }
  }
}

extension PageMessage: GivenMessage {
  public static func givenNodes(beside program: String) -> [GivenNode<PageMessage>] {
    guard program == "gateway" else { return [] }
    return PagePart.allCases.flatMap { part in
      part.instances.map { _ in GivenNode("\(part)", PageService.self) }
    }
  }
}

extension HealingMessage: GivenMessage {
  public static func givenNodes(beside program: String) -> [GivenNode<HealingMessage>] {
    guard program == "supervisor" else { return [] }
    return [GivenNode("store", NumberStore.self)]
      + HealingBounds.instances.map { _ in GivenNode("numbers", NumberInstance.self) }
  }
}

extension NodeID {
  /// The store of the last order number, in stage 4F.
  static let numberStore: NodeID = 1
}
