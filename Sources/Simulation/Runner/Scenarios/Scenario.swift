import Localization

/// A workload, a nemesis and checkers, with points.
public struct Scenario: Sendable {
  /// Stage and name: "1A.elect".
  public let id: String
  public let title: Text
  public let points: Int
  /// What it demands beside the properties that hold everywhere, as the handout prints it; nil for progress alone.
  public let bound: Text?
  /// How many seeds `lab test` runs.
  public let seeds: Int
  /// Nil if all of its seeds are scripted.
  var fullSeeds: FullSeeds?
  /// What its script aims at; nil if it has no script, or if no design can avoid what the script does.
  public internal(set) var situation: Text?
  /// Which of the program's nodes runs in the world.
  public let program: String
  /// The sizes of cluster that a seed chooses from.
  public let clusterSizes: [Int]
  /// How many nodes there are beside, which are no members at first.
  public let spareNodes: Int
  /// Whether each node has a process of its own whose sets and dictionaries have an order of their own, as outside `lab`.
  /// It is for what must be the same in every process; such a run is not the same twice if it is not.
  public let isScattered: Bool
  /// Whether a smaller run is looked for where one fails; not if one run takes seconds.
  public let isShrunk: Bool
  /// Judges all seeds together, once each of them has passed; nil if there is no more to judge.
  public let pool: Pool?
  /// What `run` does once the trial knows its kind of seed.
  let body: @Sendable (Trial) throws -> Void
  /// How its traces are shown: as its suite says, once it is part of one.
  public package(set) var descriptions: any TraceDescriptions = PlainDescriptions()
  /// Whether the program checks itself, as a project's does. It then needs all nodes in one process, and earns no points.
  public var isSelfChecked: Bool = false
  /// Whether only the instructor has it.
  public package(set) var isPrivate: Bool = false
  /// What an instructor changed; nil in the course's own scenarios.
  public internal(set) var variation: ScenarioVariation?

  public init(
    _ id: String, _ title: Text, points: Int, bound: Text? = nil, seeds: Int = 100, program: String,
    clusterSizes: [Int], spareNodes: Int = 0, isScattered: Bool = false, isShrunk: Bool = true,
    pool: Pool? = nil, fullSeeds: FullSeeds? = nil, run: @escaping @Sendable (Trial) throws -> Void
  ) {
    // A pool needs every seed to run its script to the end.
    precondition(pool == nil || fullSeeds?.handsOver != true)
    self.id = id
    self.title = title
    self.points = points
    self.bound = bound
    self.seeds = seeds
    self.fullSeeds = fullSeeds
    self.program = program
    self.clusterSizes = clusterSizes
    self.spareNodes = spareNodes
    self.isScattered = isScattered
    self.isShrunk = isShrunk
    self.pool = pool
    body = run
  }
}

extension Scenario {
  /// How many seeds it runs where `count` are asked for, as in grading and in a soak: all of them, and enough to be judged
  /// together, if they are. One whose runs are so long that it has ten at most by itself runs so many of each hundred.
  public func seeds(whereOthersRun count: Int) -> Int {
    max(seeds > 10 ? count : (count * seeds + 99) / 100, pool?.leastSeeds ?? 0)
  }
}

/// The seed was inconclusive: what the scenario waits for did not come about, through no fault of the node's.
public struct NotExercised: Error, Sendable {
  public let reason: Text
  public init(_ reason: Text) { self.reason = reason }
}

/// A checker ran out before it could judge the run.
public struct Undecided: Error, Sendable {
  public let reason: Text
  public init(_ reason: Text) { self.reason = reason }
}
