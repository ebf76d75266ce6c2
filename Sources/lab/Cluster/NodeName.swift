import ArgumentParser
import Cluster
import Platform

/// A node as it is typed: 3, n3, or a service such as payments.
struct NodeName: ExpressibleByArgument {
  private let text: String

  init(argument: String) { text = argument }

  /// The node's number. The cluster itself refuses a number that it does not have.
  func number(in choice: ClusterChoice) throws -> Int {
    if let number = Int(text.lowercased().trimmingPrefix("n")), number > 0 { return number }
    let state = try choice.remote().state()
    let nodes = state.nodes(named: text)
    guard let node = nodes.first else {
      throw UsageError("\"\(text)\" is not a node. Choose from: \(state.names.joined(separator: ", "))")
    }
    guard nodes.count == 1 else {
      let names = nodes.dropFirst().reduce(Text(verbatim: node.name)) { "\($0) and \($1.name)" }
      throw UsageError("\(text) runs on \(names). Name one of them")
    }
    return node.id
  }
}
