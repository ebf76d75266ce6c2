/// The result of checking a history at one isolation level.
enum IsolationFinding: Equatable {
  case holds
  /// The anomalies, of which there is at least one, the gravest first.
  case violated([Anomaly])
  case undecided(reason: Text)

  /// Examines a level. If that is undecided, a stronger level that holds or a weaker one that is violated decides, so
  /// the verdicts at different levels agree whichever search runs out of budget.
  init(at level: IsolationLevel, examine: (IsolationLevel) -> IsolationFinding) {
    self = examine(level)
    guard case .undecided = self else { return }
    let others: [IsolationLevel] = IsolationLevel.allCases.filter { $0 != level }
    if others.contains(where: { $0.implies(level) && examine($0) == .holds }) {
      self = .holds
      return
    }
    for weaker in others where level.implies(weaker) {
      if case .violated(let anomalies) = examine(weaker) {
        self = .violated(anomalies)
        return
      }
    }
  }

  var anomalies: [Anomaly] {
    if case .violated(let anomalies) = self { anomalies } else { [] }
  }

  /// The verdict, which reports the gravest anomaly.
  func verdict(_ violation: (Anomaly) -> Violation) -> Verdict {
    if case .undecided(let reason) = self { return .undecided(reason: reason) }
    return anomalies.first.map { .violated(violation($0)) } ?? .holds
  }
}
