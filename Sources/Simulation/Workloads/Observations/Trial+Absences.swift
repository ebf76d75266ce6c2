import LabKit
import Runner

/// Checks where work is done, by what still works while a node is down.
extension Trial {
  /// Crashes a node, runs `body` with the other nodes, and restarts it.
  package func without<Result>(_ node: Int, _ body: (_ others: [Int]) throws -> Result) throws -> Result {
    crash(node)
    try pass(milliseconds: 1)
    let result = try body(nodes.filter { $0 != node })
    boot(node)
    try pass(milliseconds: 1)
    return result
  }

  /// Sends requests at once, and returns the first reply that `isWanted` accepts within some time.
  ///
  /// The others may stay unanswered, because they may need a node that is down.
  package func firstReply<Reply: WireValue>(
    to requests: [some WireValue], from node: Int, client: Int, withinMilliseconds limit: Int,
    where isWanted: (Reply) -> Bool
  ) throws -> Reply? {
    let sent = requests.map { send($0, to: node, client: client) }
    func wanted() throws -> Reply? { try sent.compactMap { try $0.reply() }.first(where: isWanted) }
    _ = try advance(until: { try wanted() != nil }, withinMilliseconds: limit)
    return try wanted()
  }
}
