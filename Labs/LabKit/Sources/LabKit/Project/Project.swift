/// Says how `lab test` tests a system of your own: its workload, invariants, goals and scenarios.
///
/// `lab read projects` is the reference. The closures must not change variables that they capture, because one process runs
/// many seeds.
public final class Project<N: ProjectNode>: AnyProject {
  @usableFromInline struct Check {
    /// The second argument is what the check remembers of this run.
    @usableFromInline let holds: (ProjectCluster<N>, inout AnyHashable?) -> Bool

    @inlinable init(holds: @escaping (ProjectCluster<N>, inout AnyHashable?) -> Bool) { self.holds = holds }
  }

  @usableFromInline var checks: [Check] = []
  @usableFromInline let program: NodeProgram
  /// A closure, so that it is specialised for the node's type.
  @usableFromInline let swapNodes: (ProjectCluster<N>) -> Void
  private(set) var makeRequest: (ProjectClient<N>) -> N.Request? = { _ in nil }
  private(set) var makeEntry: (N.Request, N.Reply?) -> ProjectHistoryEntry? = { _, _ in nil }

  /// Creates a project whose nodes are all of one type.
  @inlinable public init(_ type: N.Type) {
    program = NodeProgram("", type)
    swapNodes = { $0.swapNodes() }
    super.init()
  }

  /// Sets the function that chooses a client's next request. It returns nil to send none this time.
  public func workload(_ next: @escaping (_ client: ProjectClient<N>) -> N.Request?) { makeRequest = next }

  /// Adds a property that must hold after every handler.
  @inlinable public func invariant(_ name: String, _ holds: @escaping (_ cluster: ProjectCluster<N>) -> Bool)
  {
    declare(name, isGoal: false)
    checks.append(Check { cluster, _ in holds(cluster) })
  }

  /// Adds an invariant about the past, such as "a decision never changes". Its memory starts as `initial` in every run,
  /// and survives crashes.
  @inlinable public func invariant<Memory: Hashable>(
    _ name: String, memory initial: Memory,
    _ holds: @escaping (_ cluster: ProjectCluster<N>, _ memory: inout Memory) -> Bool
  ) {
    declare(name, isGoal: false)
    let check = Check { cluster, stored in
      var memory = (stored.take()?.base as? InvariantMemory<Memory>) ?? InvariantMemory(initial)
      defer { stored = AnyHashable(memory) }
      return holds(cluster, &memory.value)
    }
    checks.append(check)
  }

  /// Adds a property that must hold once the faults have stopped and the nodes have had time to recover.
  public func goal(_ name: String, _ holds: @escaping (_ cluster: ProjectCluster<N>) -> Bool) {
    declare(name, isGoal: true)
    checks.append(Check { cluster, _ in holds(cluster) })
  }

  /// Checks that the clients see a linearizable key-value store, in which every key is absent at first.
  ///
  /// - Parameter entry: Translates a request and its reply, if it got one, into one step. Nil leaves the request out.
  public func checkLinearizability(
    _ entry: @escaping (_ request: N.Request, _ reply: N.Reply?) -> ProjectHistoryEntry?
  ) {
    manifest.historyModels.append(ProjectManifest.linearizable)
    makeEntry = entry
  }

  /// Checks that the clients' transactions keep an isolation level. Written values must be integers, and unique per key.
  public func checkTransactions(
    _ level: Isolation, _ entry: @escaping (_ request: N.Request, _ reply: N.Reply?) -> ProjectHistoryEntry?
  ) {
    manifest.historyModels.append(level.rawValue)
    makeEntry = entry
  }

  override func programs(json: ProjectJSON) -> [NodeProgram] {
    program.asProject { NativeProjectCode(self, json: json) }
  }
}

/// Keeps an optional memory apart from a missing one.
@usableFromInline struct InvariantMemory<Value: Hashable>: Hashable {
  @usableFromInline var value: Value

  @inlinable init(_ value: Value) { self.value = value }
}
