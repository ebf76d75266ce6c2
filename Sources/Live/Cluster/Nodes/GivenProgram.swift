import Foundation
import LabKit

/// Nodes that the course provides run as processes of `lab` itself.
public enum GivenProgram {
  private static let variable = "LAB_GIVEN"

  /// Which node a process is to be: "orders 1" is the first one beside the program `orders`.
  static func variables(node: Int, beside program: String) -> [String: String] {
    [variable: "\(program) \(node)"]
  }

  /// Becomes such a node, if this process was started as one. To be called first of all.
  public static func runIfAsked() {
    let words = (ProcessInfo.processInfo.environment[variable] ?? "").split(separator: " ")
    guard words.count == 2, let node = Int(words[1]) else { return }
    NodeHost.runGiven(node, beside: String(words[0]))
  }
}
