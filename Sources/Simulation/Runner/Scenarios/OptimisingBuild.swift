/// A faster build of the running program, which is made in the background if that pays. Both give the same traces.
public protocol OptimisingBuild: Sendable {
  /// The optimised program, once it is ready.
  var optimised: String? { get }
  /// Starts optimising if the work that remains would take longer without it.
  func optimise(ifRemaining work: Duration)
  /// Starts optimising if the run has taken far longer than was estimated.
  func optimiseIfOverdue()
  /// Builds the optimised program if necessary, and waits for it.
  func awaitOptimised() -> String?
  /// Waits while the compiler runs and `isWaiting` holds.
  func waitWhileOptimising(and isWaiting: () -> Bool)
  /// How much of a program's processor time counts against a budget, which is meant for optimised code.
  func cost(of program: String) -> Double
}
