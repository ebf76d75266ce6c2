import LabKit
import Runner

/// The nodes that a `Nemesis` may act on, and the faults that it can inject there.
package struct FaultTargets {
  /// The nodes that may crash at any time, also between two effects of a handler.
  package var crashable: [Int]
  /// Provided nodes that crash only between handlers, because the checkers rely on their outputs.
  package var crashableBetweenHandlers: [Int]
  /// The nodes whose links to each other may fail.
  package var connected: [Int]
  /// Whether the network may duplicate messages.
  package var allowsDuplicates: Bool
  /// Whether links may be cut.
  package var allowsPartitions: Bool = true
  /// Whether the network may lose messages at random.
  package var allowsLoss: Bool = true
  /// Whether messages may take seconds.
  package var allowsDelays: Bool = true

  /// Creates targets from their lists.
  package init(
    crashable: [Int], crashableBetweenHandlers: [Int] = [], connected: [Int], allowsDuplicates: Bool = true
  ) {
    self.crashable = crashable
    self.crashableBetweenHandlers = crashableBetweenHandlers
    self.connected = connected
    self.allowsDuplicates = allowsDuplicates
  }

  /// Every node and every link of a run.
  package init(allOf trial: Trial) { self.init(crashable: Array(trial.nodes), connected: Array(trial.nodes)) }

  var allowsUnreliableLinks: Bool { allowsDuplicates || allowsLoss || allowsDelays }

  /// A link without the faults that are not allowed.
  func allowed(of link: LinkProfile) -> LinkProfile {
    var link = link
    if !allowsDuplicates { link.duplicationPartsPerMillion = 0 }
    if !allowsLoss { link.lossPartsPerMillion = 0 }
    if !allowsDelays { link.tailPartsPerMillion = 0 }
    return allowsUnreliableLinks ? link : LinkProfile()
  }

  var restartable: [Int] { crashable + crashableBetweenHandlers }

  /// The directed links between the connected nodes.
  var links: [(from: Int, to: Int)] {
    connected.flatMap { from in connected.filter { $0 != from }.map { (from, $0) } }
  }
}
