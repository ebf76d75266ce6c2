extension NodeHost {
  /// Runs a node that the course provides beside `program` as a program of its own, for a cluster of real processes.
  ///
  /// - Parameter number: Which node of the world it is, counted from 1.
  public static func runGiven(_ number: Int, beside program: String) -> Never {
    let given = GivenNodes.beside(program)
    guard given.indices.contains(number - 1) else {
      fatalError("\(program) has no provided node \(number)")
    }
    let hosted = given[number - 1].hosted
    run(
      NodeProgram(
        program, givenNodes: given.count,
        makeWorld: { _ in fatalError("a provided node cannot run a world of its own") },
        makeNode: { id, members in hosted(id, members) }))
  }
}
