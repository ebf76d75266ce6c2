/// What a trial tracks to apply its alterations, and what the shrinker learns from the run.
struct ShrinkingState {
  var steps: [Step] = []
  var subjects: [String] = []
  var isUnconditional: Bool = false
  /// Whether `observe` has ended the run.
  var isFoundInTrace: Bool = false
  /// How often the world was asked to advance.
  var advances: Int = 0
  var longWaits: [LongWait] = []
  /// Whether a long wait began after more events than the run's limit allows.
  var hasWaitedTooLate: Bool = false
  /// The kinds of fault among the steps that were taken.
  var faultKinds: Set<FaultKind> = []
  var isKeepingEverything: Bool = false
  var answers: Int = 0
  var nextJudgedAnswer: Int = 0
  var hasSkippedFinalWork: Bool = false
  /// The latest step that the alterations have changed.
  var lastChangedStep: Int = -1
  var knownSubjects: Set<String> = []
}

extension Trial {
  /// The steps so far that may be left out, in order.
  public var steps: [Step] { shrinking.steps }
  /// What the requests so far were about, in order of first use, if the alterations ask for that.
  public var subjects: [String] { shrinking.subjects }
  /// Whether what broke had to hold whatever the scenario did or left out before.
  public var isUnconditional: Bool { shrinking.isUnconditional }
}
