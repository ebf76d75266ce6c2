import Checkers
import Diagnosis
import LabKit

/// Events that often show the cause when nodes work through provided ones, whose routine traffic fills the run.
extension RunEnd {
  /// With fewer, a message is not being resent, and a number is not a counter.
  private static let minRepeats: Int = 5

  func likelyCauses(about key: String) -> [Int] {
    guard picture.facts.givenNodes != nil, let node = suspects.first else { return [] }
    guard picture.facts.kind == .progress else { return origin(ofCollectionWith: key, on: node) }
    if let event = counterDecrease ?? ignoredMessage(on: node) { return [event] }
    return lastPeerExchange(of: node)
  }

  /// The handler that last gave a node the collection in which a key belongs, and the peer's handler that sent it.
  private func origin(ofCollectionWith key: String, on node: Int) -> [Int] {
    // The key may be missing on this node, so other nodes' writes say where it belongs.
    let paths = Set(handlers.flatMap(\.fieldChanges).map(\.path.keys))
      .filter { $0.last.map(KeyWrite.unquoted) == key }
    for handler in handlers.reversed() where handler.node == node {
      let change = handler.fieldChanges.first { change in
        paths.contains { $0.dropLast().starts(with: change.path.keys) }
      }
      guard let collection = change?.after else { continue }
      let carrier = peerMessages.last { message in
        message.arrivals.contains { $0 <= handler.id } && message.value?.contains(collection) == true
      }
      return [handler.id, carrier?.sentEvent].compactMap(\.self)
    }
    return []
  }

  /// The first handler that lowered a number which otherwise rises by 1, such as a version.
  private var counterDecrease: Int? {
    let steps = handlers.flatMap { handler in
      handler.fieldChanges.compactMap { change -> (event: Int, path: [String], old: Int, new: Int)? in
        guard let old = Int(change.before?.text ?? ""), let new = Int(change.after?.text ?? "") else {
          return nil
        }
        return (handler.id, change.path.keys, old, new)
      }
    }
    return steps.grouped(by: \.path).compactMap { steps -> Int? in
      let rises = steps.filter { $0.new > $0.old }
      let isCounter =
        rises.count >= Self.minRepeats && 3 * rises.count > 2 * steps.count
        && rises.allSatisfy { $0.new - 1 == $0.old }
      return isCounter ? steps.first { $0.new < $0.old }?.event : nil
    }.min()
  }

  /// The last copy of a message that a node keeps receiving and ignoring.
  private func ignoredMessage(on node: Int) -> Int? {
    let receipts = handlers.filter { $0.node == node && $0.kind == .receive }
    return receipts.grouped(by: \.label).filter { alike in
      alike.count >= Self.minRepeats
        && alike.suffix(Self.minRepeats).allSatisfy { $0.effects.isEmpty && $0.fieldChanges.isEmpty }
    }.compactMap(\.last?.id).max()
  }

  /// The sending of a node's last message to a peer, and its arrival or loss.
  private func lastPeerExchange(of node: Int) -> [Int] {
    guard let message = peerMessages.last(where: { $0.from == node && $0.inFlight == 0 }) else { return [] }
    return [message.sentEvent, message.arrivals.first ?? message.losses.first].compactMap(\.self)
  }

  private var peerMessages: [RunPicture.Message] {
    picture.messages.filter { !picture.facts.isGiven($0.from) && !picture.facts.isGiven($0.to) }
  }
}

extension InspectedValue {
  fileprivate func contains(_ part: InspectedValue) -> Bool {
    self == part || children.contains { $0.value.contains(part) }
  }
}
