/// The part of a `Project` that does not depend on the node's type.
public class AnyProject {
  /// A kind of fault that a scenario may inject.
  public enum Fault: String, Sendable, CaseIterable {
    /// A node crashes, possibly between two effects of a handler, and restarts from its disk.
    case crash
    /// Links are cut, in both directions or in one.
    case partition
    /// Messages are lost at random.
    case loss
    /// Messages arrive twice.
    case duplication
    /// Messages take up to 3 s.
    case delay
    /// A node stops for a while without losing anything, as in a long garbage collection.
    case pause
    /// A node's timers run up to 10 % fast or slow, and its wall clock jumps by up to 5 s.
    case clockSkew
    /// One node crashes and never restarts.
    case permanentCrash
  }

  /// What `checkTransactions` requires.
  public enum Isolation: String, Sendable, CaseIterable {
    case readUncommitted, readCommitted, readAtomic, causal, snapshotIsolation
    case serializable, strongSessionSerializable, strictSerializable
  }

  var manifest: ProjectManifest = ProjectManifest()

  @usableFromInline init() {}

  /// Adds a scenario: rounds of faults and requests, then a recovery without faults, then the goals and the final requests.
  ///
  /// - Parameters:
  ///   - name: Letters, digits, hyphens and underscores.
  ///   - nodes: The cluster sizes that a seed chooses from.
  ///   - clients: How many requests can be open at once. With 0, the workload is not used.
  ///   - faults: The kinds of fault. Each seed uses some of them.
  ///   - victims: The nodes that may crash, pause or have a skewed clock. By default, all.
  ///   - rounds: How often a fault is injected or repaired. Some seeds have three times as many, shorter rounds.
  ///   - interval: The longest wait at the end of a round.
  ///   - recovery: How long the nodes get to reach the goals, and to answer each final request.
  ///   - seeds: How many seeds `lab test` runs.
  public func scenario(
    _ name: String, nodes: [Int] = [3], clients: Int = 3, faults: [Fault] = [], victims: [NodeID]? = nil,
    rounds: Int = 10, interval: Duration = .milliseconds(400), recovery: Duration = .seconds(5),
    seeds: Int = 100
  ) {
    manifest.scenarios.append(
      ProjectManifest.Scenario(
        name: name, nodes: nodes, clients: clients, faults: faults.map(\.rawValue),
        victims: victims?.map(\.number),
        rounds: rounds, intervalMilliseconds: wholeMicroseconds(of: interval) / 1_000,
        recoveryMilliseconds: wholeMicroseconds(of: recovery) / 1_000, seeds: seeds))
  }

  @usableFromInline func declare(_ name: String, isGoal: Bool) {
    manifest.checks.append(ProjectManifest.Check(name: name, isGoal: isGoal))
  }

  func programs(json: ProjectJSON) -> [NodeProgram] { [] }
}

extension NodeHost {
  /// The main function of a project. The entry point supplies JSON for `lab cluster`, because LabKit does not link Foundation.
  public static func run(
    _ project: AnyProject, decode: @escaping (any Decodable.Type, [UInt8]) throws -> Any,
    encode: @escaping (any Encodable) throws -> [UInt8]
  ) -> Never {
    run(project.programs(json: ProjectJSON(decode: decode, encode: encode)))
  }
}

/// Converts requests and replies for a live cluster.
struct ProjectJSON {
  let decode: (any Decodable.Type, [UInt8]) throws -> Any
  let encode: (any Encodable) throws -> [UInt8]
}
