/// What lies between the nodes of a live cluster, and how it is hurt.
package struct LiveNetwork: Sendable {
  /// What is wrong with a link, in one direction.
  package struct Harm: Sendable, Equatable {
    package var delayMilliseconds = 0
    package var lossPercent = 0
  }

  package struct Link: Hashable, Comparable, Sendable {
    package let from: Int
    package let to: Int

    package init(from: Int, to: Int) {
      self.from = from
      self.to = to
    }

    package static func < (left: Link, right: Link) -> Bool { (left.from, left.to) < (right.from, right.to) }
  }

  package enum Fate: Sendable, Equatable {
    case delivered(afterMicroseconds: Int)
    case lost
    case cut
  }

  package init() {}

  /// Groups that do not reach each other; empty where everybody reaches everybody.
  package private(set) var groups: [[Int]] = []
  package private(set) var harms: [Link: Harm] = [:]

  /// What becomes of a message. `chance` is a number from 0 to 99, each as likely.
  package func fate(of link: Link, chance: Int) -> Fate {
    if let group = groups.first(where: { $0.contains(link.from) }), !group.contains(link.to) { return .cut }
    guard let harm = harms[link] else { return .delivered(afterMicroseconds: 0) }
    return chance < harm.lossPercent ? .lost : .delivered(afterMicroseconds: harm.delayMilliseconds * 1_000)
  }

  package mutating func partition(_ groups: [[Int]]) { self.groups = groups }

  package mutating func heal() { (groups, harms) = ([], [:]) }

  /// Changes what is wrong with a link, in both directions.
  package mutating func hurt(_ node: Int, _ other: Int, _ change: (inout Harm) -> Void) {
    for link in [Link(from: node, to: other), Link(from: other, to: node)] {
      change(&harms[link, default: Harm()])
      if harms[link] == Harm() { harms[link] = nil }
    }
  }
}
