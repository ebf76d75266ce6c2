import LabKit

/// What is left out of a run, or made ordinary in it: together with scenario and seed, a smaller run.
///
/// A scenario numbers its *steps* (boots, crashes, partitions, bad links, clocks, requests, waits) in the order in which it
/// takes them. One that is left out is not taken. What follows may then go another way; the same alterations always give
/// the same run.
public struct Alterations: Hashable, Sendable, Codable {
  public static let none = Alterations()

  /// The seed of the world, if it is not the run's own.
  public var seed: UInt64?
  /// How many nodes there are, if not as many as the seed has drawn.
  public var nodes: Int?
  /// The steps that are not taken, by number.
  public var leftOut: Set<Int> = []
  /// Waits that take a part of their time: by how much it is divided, by the step's number.
  public var shortened: [Int: Int] = [:]
  /// The only messages that are lost, doubled or late as their links would have it; nil for all of them.
  public var extraordinary: [LinkMessage]?
  /// Whether a history is judged at every answer.
  public var judgesEarly = false
  /// Whether a long history is judged only at some answers, so that a try's time is not quadratic in its length.
  public var judgesSparsely: Bool?
  /// Where the run goes another way; nil for nowhere.
  public var branches: [Branch]?
  /// The clients, keys and accounts whose requests are left out. With nil, the run does not list what its requests are about.
  public var leftOutSubjects: Set<String>?
  /// Whether clients skip the random work of the final, fault-free phase.
  public var skipsFinalWork: Bool?
  /// A counterexample of `lab explore`.
  public var script: EventScript?
  /// The kinds of fault that are not injected.
  public var leftOutFaults: Set<FaultKind>?
  /// By how much every wait is divided, before `shortened`.
  public var waitDivisor: Int?
  /// Ends the wait for the deadline that the run misses.
  public var earlyStop: EarlyStop?
  /// Abandons a try. A run that is shown or stored has none.
  public var eventLimit: EventLimit?
  /// Ends a known message storm once it has begun at this event. A run that is stored has none.
  public var stormEvent: Int?
  /// Tests a guess about the cause. A run that is shown or stored has none.
  public var intervention: Intervention?

  public init() {}

  /// Without the early stop, which would deny a changed run the time that it is allowed.
  public var withFullWait: Alterations {
    var full = self
    full.earlyStop = nil
    return full
  }
}

/// Something that happens out of turn, once a run has come so far.
public struct Branch: Hashable, Sendable, Codable {
  /// How many handlers have run by then.
  public let afterHandler: Int
  public let turn: Turn

  public init(afterHandler: Int, _ turn: Turn) {
    self.afterHandler = afterHandler
    self.turn = turn
  }
}

/// Something that a scenario does and that a smaller run may do without.
public enum Step: Hashable, Sendable {
  case fault
  case request
  case boot
  case wait
  /// It keeps its number, but cannot be changed: a checker's probe, or a request that was left out with its subject.
  case fixed
}

/// Faults that shrinking can remove together.
public enum FaultKind: String, CaseIterable, Sendable, Codable {
  case link, partition, crash, pause, clock
}
