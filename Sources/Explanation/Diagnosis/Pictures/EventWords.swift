import Checkers
import LabKit

extension RunPicture.Event {
  /// The event and what it changed, in one line: "n1 receives voteRequest from n3 → votes for n3".
  package var story: Text { told(words) }

  /// The same without what its message says.
  package var briefStory: Text { told(briefWords ?? words) }

  private func told(_ words: Text) -> Text {
    let consequences = meaning?.consequences ?? []
    return consequences.isEmpty ? words : "\(words) → \(consequences.joined(by: ", "))"
  }

  /// The first line of the student's own code behind what the handler did, without its module. Timers are set in passing, and
  /// tell less.
  package var place: String? {
    effects.lazy.filter { [.send, .reply, .output].contains($0.kind) }.compactMap(\.place).first
      ?? effects.lazy.filter { $0.kind == .persist }.compactMap(\.place).first
      ?? effects.lazy.compactMap(\.place).first
  }
}

extension RunPicture.Effect {
  /// The line of the student's own code that asked for it: "Raft+Election.swift:31".
  package var place: String? {
    guard let source = origin ?? callers?.first ?? source, !source.hasPrefix("LabKit/") else { return nil }
    return source.split(separator: "/").last.map(String.init)
  }
}

extension RunPicture.Message {
  /// Whether no copy arrived, and none can any more.
  package var isLost: Bool { arrivals.isEmpty && inFlight == 0 }
}

extension RunPicture.FaultSpan {
  /// What began to be broken in a cluster of so many nodes, in a line.
  package func story(nodeCount: Int) -> Text {
    guard node == nil else { return words }
    let nodes = Set(links.flatMap { [$0.from, $0.to] }).sorted()
    guard kind == .cut else {
      return nodeCount * (nodeCount - 1) == links.count
        ? "the network: \(words)" : "\(Self.names(links)): \(words)"
    }
    // A node all of whose links are cut is cut off.
    let alone = nodes.filter { node in
      nodes.allSatisfy { other in
        other == node
          || links.contains(Link(from: node, to: other)) && links.contains(Link(from: other, to: node))
      }
    }
    // Links that heal at another time are in another span.
    let concernsAll = nodes.count > 2 && nodes.count == nodeCount
    if concernsAll, alone.count == nodes.count { return "every node is cut off from every other" }
    if nodes.count > 2, alone.count == nodes.count {
      return "\(Checkers.names(alone.map { NodeID($0) })) cut off from each other"
    }
    if concernsAll, !alone.isEmpty {
      return "\(Checkers.names(alone.map { NodeID($0) })) cut off from the others"
    }
    let sides = Self.sides(nodes, links)
    if sides.count == 2, links.count == 2 * sides[0].count * sides[1].count {
      let names = sides.map { $0.map { "n\($0)" }.joined(separator: ", ") }
      return "\(names[0]) cut off from \(names[1])"
    }
    return "cut: \(Self.names(links))"
  }

  private static func names(_ links: [Link]) -> String {
    let shown = links.prefix(4).map { "n\($0.from) → n\($0.to)" }.joined(separator: ", ")
    return links.count > 4 ? shown + ", …" : shown
  }

  /// The groups of nodes between which every link is cut in both directions.
  private static func sides(_ nodes: [Int], _ links: [Link]) -> [[Int]] {
    var sides: [[Int]] = []
    for node in nodes {
      let place = sides.firstIndex { side in
        side.allSatisfy {
          !links.contains(Link(from: $0, to: node)) && !links.contains(Link(from: node, to: $0))
        }
      }
      if let place { sides[place].append(node) } else { sides.append([node]) }
    }
    return sides
  }
}
