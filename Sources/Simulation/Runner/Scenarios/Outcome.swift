import Localization

/// How a scenario, a stage or a run ended. Outcomes are never mixed up.
public enum Outcome: String, Sendable, Codable, CaseIterable {
  case passed, failed, crashed, hung, exited, exhausted, notImplemented, nonDeterministic, didNotBuild,
    skipped
  case notExercised, undecided, labError
  /// The student's code used up its processor time before all seeds had run.
  case incomplete

  /// In words, for a person.
  public var words: Text {
    switch self {
    case .passed: "passed"
    case .failed: "failed"
    case .crashed: "crashed"
    case .hung: "hung"
    case .exited: "exited"
    case .exhausted: "exhausted"
    case .notImplemented: "not implemented"
    case .nonDeterministic: "non-deterministic"
    case .didNotBuild: "did not build"
    case .skipped: "skipped"
    case .notExercised: "not exercised"
    case .undecided: "undecided"
    case .incomplete: "incomplete"
    case .labError: "error in lab"
    }
  }

  /// The same, except that an error in an exercise's own files is not attributed to `lab`.
  package func text(isAuthorsMistake: Bool) -> Text {
    self == .labError && isAuthorsMistake ? "mistake in the exercise" : words
  }

  /// What `lab` exits with when a run ends like this.
  public var exitCode: Int32 {
    switch self {
    case .passed: 0
    case .didNotBuild: 3
    case .notExercised, .skipped: 4
    case .undecided, .incomplete: 5
    case .labError: 70
    case .failed, .crashed, .hung, .exited, .exhausted, .notImplemented, .nonDeterministic: 1
    }
  }

  /// Whether the student's program itself came to a bad end, and took the end of its trace with it.
  public var isEndOfProgram: Bool {
    switch self {
    case .crashed, .hung, .exited, .exhausted: true
    default: false
    }
  }

  /// Whether a run that ends like this is shrunk. Each try of a hang would have to wait for the time limit.
  package var isShrinkable: Bool { [.failed, .crashed].contains(self) }

  /// What several outcomes come to.
  ///
  /// An error in lab comes first, for nothing else can then be trusted; then the first failure, then what could not be
  /// decided or was never tried. Nothing at all is not exercised.
  public static func combined(_ outcomes: [Outcome]) -> Outcome {
    if outcomes.contains(.labError) { return .labError }
    let weak: [Outcome] = [.undecided, .incomplete, .notExercised, .skipped]
    if let failure = outcomes.first(where: { $0 != .passed && !weak.contains($0) }) { return failure }
    return weak.first { outcomes.contains($0) } ?? (outcomes.isEmpty ? .notExercised : .passed)
  }
}
