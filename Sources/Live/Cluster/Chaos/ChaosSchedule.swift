import Checkers
import LabKit

/// What a chaos monkey does to a cluster, and when: the same for the same seed.
public struct ChaosSchedule: Sendable {
  public enum Fault: Sendable, Equatable {
    case kill(Int)
    case pause(Int)
    /// These nodes are cut off from the others.
    case cutOff([Int])
    case slow(Int, delayMilliseconds: Int)
  }

  public struct Entry: Sendable {
    public let fault: Fault
    /// Since the beginning.
    public let beginMilliseconds: Int
    public let endMilliseconds: Int
  }

  public let entries: [Entry]

  /// - Parameters:
  ///   - targets: the nodes that may be hit.
  ///   - nodes: how many nodes there are.
  ///   - killPercent: how many of 100 faults kill a process; the others are pauses, partitions and slow links.
  public init(
    seed: UInt64, targets: [Int], nodes: Int, intervalMilliseconds: Int, killPercent: Int,
    durationMilliseconds: Int
  ) {
    var choices = RandomStream(seed: seed)
    var entries: [Entry] = []
    // The last fault is over well before the end: what comes back is part of the story.
    for begin in stride(
      from: intervalMilliseconds / 2, to: durationMilliseconds - intervalMilliseconds / 2,
      by: intervalMilliseconds)
    {
      let target = choices.element(of: targets)
      let kills = choices.next(in: 0...99) < killPercent
      let fault: Fault
      switch kills ? 0 : choices.next(in: 1...3) {
      case 0: fault = .kill(target)
      case 1: fault = .pause(target)
      case 2:
        // With its neighbour, if that leaves a majority.
        let other = target % nodes + 1
        fault = .cutOff(nodes >= 5 && targets.contains(other) ? [target, other].sorted() : [target])
      default: fault = .slow(target, delayMilliseconds: choices.next(in: 50...400))
      }
      let length = choices.next(in: intervalMilliseconds / 4...intervalMilliseconds / 2)
      entries.append(Entry(fault: fault, beginMilliseconds: begin, endMilliseconds: begin + length))
    }
    self.entries = entries
  }
}

extension ChaosSchedule.Fault: TextConvertible {
  /// The fault as a phrase.
  public var text: Text {
    switch self {
    case .kill(let node): "kills n\(node)"
    case .pause(let node): "pauses n\(node)"
    case .cutOff(let nodes): "cuts off \(list(verbatim: nodes.map { "n\($0)" }))"
    case .slow(let node, let delay): "slows n\(node) down by \(delay) ms"
    }
  }

  /// What brings the fault about.
  func beginning(nodes: Int) -> ControlRequest {
    switch self {
    case .kill(let node): .kill(node)
    case .pause(let node): .pause(node)
    case .cutOff(let cut): .partition([cut, (1...nodes).filter { !cut.contains($0) }])
    case .slow(let node, let delay): .slow(node, delayMilliseconds: delay)
    }
  }

  /// What ends it.
  var end: ControlRequest {
    switch self {
    case .kill(let node): .restart(node)
    case .pause(let node): .resume(node)
    case .cutOff, .slow: .heal
    }
  }
}
