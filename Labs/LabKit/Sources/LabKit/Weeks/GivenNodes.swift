/// Which nodes the course provides.
public enum GivenNodes {
  /// Those that a program of this name has beside it, as the first ones of its world: n1, n2, …
  public static func beside(_ program: String) -> [AnyGivenNode] {
    ServiceMessage.givenNodes(beside: program).map(AnyGivenNode.init)
      + CallMessage.givenNodes(beside: program).map(AnyGivenNode.init)
      + PageMessage.givenNodes(beside: program).map(AnyGivenNode.init)
      + HealingMessage.givenNodes(beside: program).map(AnyGivenNode.init)
  }

  /// What the provided nodes are. Unlike `beside`, this includes an exercise's, which LabKit does not have.
  public static func names(beside program: String) -> [String] {
    ExerciseProgram(id: program)?.provided ?? beside(program).map(\.name)
  }
}

extension WorldConfiguration {
  /// A world in which `program` runs beside the nodes that the course provides for it.
  ///
  /// - Parameter firstMembers: all nodes that the course does not provide, if nil.
  public init(seed: UInt64, nodes: Int, firstMembers: Int? = nil, program: String) {
    self.init(
      seed: seed, nodes: nodes, firstMembers: firstMembers, program: program,
      givenNodes: GivenNodes.names(beside: program).count)
  }
}

extension World where Message == EncodedMessage {
  /// A world whose nodes run in processes of their own, but for those that the course provides.
  public convenience init(apart configuration: WorldConfiguration, processes: RemoteProcesses) {
    self.init(apart: configuration, given: GivenNodes.beside(configuration.program), processes: processes)
  }
}
