import LabKit
import Runner

/// Crashes or isolates a node right after something rare has happened there.
///
/// Real bugs often need two rare things in a row, which faults at random times seldom bring about.
package final class FollowUps {
  /// Whether this seed has follow-up faults.
  let isEnabled: Bool
  /// Cuts a node off; nil if this seed has no network faults.
  var isolate: ((_ node: Int) -> Void)?

  /// An operation is rare if at most one in so many is of its kind.
  private static let rarity: Int = 8
  /// How many handlers are searched for an unusual one, each of which stops the world.
  private static let searchedHandlers: Int = 20

  private let trial: Trial
  private let crashable: [Int]
  private var events: [(name: String, watch: Watch)] = []
  private var watches: [Int] = []
  private var operationCounts: [String: Int] = [:]
  private var knownEffects: Set<[Int]> = []
  /// Whether a follow-up is still allowed before the nemesis's next step.
  private var mayStrike: Bool = false

  init(_ swarm: Swarm, crashing crashable: [Int]) {
    trial = swarm.trial
    self.crashable = crashable
    isEnabled = swarm.enables("follow-ups")
  }

  /// Adds a rare event of a week, such as an election.
  package func add(_ name: String, _ watch: Watch) { events.append((name, watch)) }

  /// Ends a watch when the faults end.
  package func keep(_ watch: Int) { watches.append(watch) }

  func begin() {
    if isEnabled { trial.operationNoted = { [weak self] in self?.note(operation: $0) } }
  }

  func end() {
    for watch in watches { trial.unwatch(watch) }
    (watches, mayStrike, trial.operationNoted) = ([], false, nil)
  }

  /// Sometimes chooses the event that the next follow-up waits for.
  func plan() {
    mayStrike = isEnabled && trial.choices.chance(partsPerMillion: 400_000)
    guard mayStrike else { return }
    switch trial.choices.next(in: 0...2) {
    case 0 where !events.isEmpty:
      let (name, watch) = trial.choices.element(of: events)
      strike(on: watch, after: name)
    case 1 where !crashable.isEmpty:
      strike(on: Watch(.started, on: trial.choices.element(of: crashable)), after: "restart")
    default:
      strike(on: Watch(.persisted, maximumHits: Self.searchedHandlers), after: "unusual-handler") {
        [unowned self] hit in
        // At first every handler is new.
        knownEffects.insert(hit.effects.map(\.category)).inserted && knownEffects.count > 3
      }
    }
  }

  private func note(operation: String) {
    operationCounts[operation, default: 0] += 1
    guard mayStrike,
      operationCounts[operation, default: 0] * Self.rarity <= operationCounts.values.reduce(0, +)
    else { return }
    strike(on: Watch(.persisted, occurrence: trial.choices.next(in: 1...2)), after: operation)
  }

  private func strike(
    on watch: Watch, after name: String, if isRare: @escaping (WatchHit) -> Bool = { _ in true }
  ) {
    let number = trial.watch(watch) { [unowned self] hit, _ in
      guard isRare(hit), mayStrike else { return }
      if crashable.contains(hit.node), isolate == nil || trial.choices.chance(partsPerMillion: 700_000) {
        let finishes = trial.choices.chance(partsPerMillion: 500_000)
        trial.applyFirst(finishes ? hit.effects.count : trial.choices.next(in: 0...hit.effects.count))
        trial.crash(hit.node)
      } else if let isolate {
        isolate(hit.node)
      } else {
        return
      }
      mayStrike = false
      trial.note(situation: "fault-after-\(name)")
    }
    keep(number)
  }
}

extension EffectKind {
  /// The kind of effect without its names, which belong to the student.
  fileprivate var category: Int {
    switch self {
    case .send: 0
    case .setTimer: 1
    case .cancelTimer: 2
    case .persist: 3
    case .reply: 4
    case .output: 5
    }
  }
}
