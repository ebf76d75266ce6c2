import LabKit
import Runner

extension Trial {
  /// Drives clients for a time, which shrinking may shorten.
  ///
  /// - Parameters:
  ///   - condition: Ends the work early once it is false.
  ///   - step: Issues the requests that are due and lets some time pass. It gets the time at which the work ends.
  package func driveClients(
    milliseconds: Int, while condition: () -> Bool = { true }, step: (_ end: Int) throws -> Void
  ) throws {
    try offerHandOver(beforeWaiting: milliseconds)
    let end = nowMilliseconds + working(milliseconds)
    while nowMilliseconds < end, condition() {
      try withoutHandOver { try step(end) }
      try handOverIfSituationIsReached()
    }
  }

  /// Drives clients until a condition holds, and returns false if it does not within the time.
  package func driveClients(
    until condition: () throws -> Bool, withinMilliseconds limit: Int, step: (_ end: Int) throws -> Void
  ) throws -> Bool {
    try offerHandOver()
    let end = nowMilliseconds + timeLimit(limit)
    while try !condition() {
      guard nowMilliseconds < end else { return false }
      try withoutHandOver { try step(end) }
      try handOverIfSituationIsReached()
    }
    return true
  }

  /// Tells a provided node how to behave. Its reply is not needed, and shrinking cannot remove the request.
  package func arrange(_ body: some WireValue, at node: Int, client: Int = 2) {
    _ = request(body, to: node, client: client, isStep: false)
  }
}
