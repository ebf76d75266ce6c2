import Checkers

/// The successful replies that no client acted on, because they were lost or late. They must be true all the same.
package struct UnusedReplies {
  /// An operation of a key-value service.
  package typealias Entry = Operation<KeyValueInput, KeyValueOutput>

  private var replies: [(index: Int, output: KeyValueOutput, microseconds: Int)] = []

  /// Creates an empty list.
  package init() {}

  /// Records a reply to the operation at an index.
  package mutating func add(_ output: KeyValueOutput, to index: Int, atMicroseconds time: Int) {
    replies.append((index, output, time))
  }

  /// The history with what these replies add to it, and the first write that has two results, if there is one.
  package func completing(_ history: [Entry]) -> (operations: [Entry], contradictedWrite: Int?) {
    var operations = history
    for (index, output, time) in replies {
      var reply = history[index]
      reply.outcome = .ok(output)
      reply.return = max(time, reply.call)
      if operations[index].output == nil {
        operations[index] = reply
      } else if operations[index].output == output {
        operations[index].return = min(operations[index].return ?? .max, max(time, reply.call))
      } else if case .get = reply.input {
        // A repeated read may see a newer value.
        reply.id = operations.count
        operations.append(reply)
      } else {
        return (operations, index)
      }
    }
    return (operations, nil)
  }
}
