extension ServiceMessage: ForeignMessage {}
extension CallMessage: ForeignMessage {}
extension PageMessage: ForeignMessage {}
extension HealingMessage: ForeignMessage {}
extension BroadcastMessage: ForeignMessage {}
extension PBFTMessage: ForeignMessage {}

extension NodeProgram {
  /// A foreign runtime's program, with the provided nodes or the adversary that belong to its name.
  static func foreign(named name: String) -> NodeProgram {
    switch name {
    case "echo", "reliable": corruptible(name, BroadcastMessage.self)
    case "pbft": corruptible(name, PBFTMessage.self)
    default:
      service(name, ServiceMessage.self) ?? service(name, CallMessage.self) ?? service(name, PageMessage.self)
        ?? service(name, HealingMessage.self)
        ?? NodeProgram(name) { ForeignNode<ForeignData>(id: $0, members: $1, program: name) }
    }
  }

  private static func service<Message: ForeignMessage & GivenMessage>(_ name: String, _ type: Message.Type)
    -> NodeProgram?
  {
    guard !Message.givenNodes(beside: name).isEmpty else { return nil }
    return NodeProgram(service: name) { ForeignNode<Message>(id: $0, members: $1, program: name) }
  }

  // Specialising it for each type would lengthen LabKit's build, and the runtime's own code takes most of a run's time.
  @_semantics("optimize.sil.specialize.generic.never") @inline(never)
  private static func corruptible<Message: ForeignMessage>(_ name: String, _ type: Message.Type)
    -> NodeProgram
  {
    NodeProgram(name) { Corruptible(ForeignNode<Message>(id: $0, members: $1, program: name)) }
  }
}

/// A foreign node's fields are shown under the names in its own code.
extension Corruptible: InspectableNode {
  var inspectedValue: Any { (node as? any InspectableNode)?.inspectedValue ?? self }
}
