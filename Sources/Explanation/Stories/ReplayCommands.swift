import Diagnosis

/// The commands that show more of a recorded failure.
package struct ReplayCommands: Sendable {
  /// The command without a view: "lab replay 3".
  let start: String

  /// - Parameter isWhole: Whether the run is the original one, whose events have other numbers than the shrunk one's.
  package init(failure: Int64, isWhole: Bool) {
    start = "lab replay \(failure)" + (isWhole ? " --whole" : "")
  }

  func at(_ event: Int) -> String { "\(start) --at \(event)" }

  func field(_ query: FieldQuery) -> String { "\(start) --field \(query.text)" }
}
