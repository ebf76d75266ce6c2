import Checkers
import LabKit

extension KeyValueOperation {
  /// The operation as the checkers know it.
  public var input: KeyValueInput {
    switch self {
    case .get(let key): .get(key)
    case .put(let key, let value): .put(key, value)
    case .append(let key, let suffix): .append(key, suffix)
    case .delete(let key): .delete(key)
    case .compareAndSet(let key, let expected, let new): .compareAndSet(key, expected: expected, new: new)
    }
  }
}

extension KeyValueReply {
  /// The answer as the checkers know it, or nil if it does not fit what was asked.
  public func output(of input: KeyValueInput) -> KeyValueOutput? {
    switch (self, input) {
    case (.value(let value), .get): .value(value)
    case (.done, .put), (.done, .append), (.done, .delete): .done
    case (.swapped(let swapped), .compareAndSet): .swapped(swapped)
    default: nil
    }
  }
}

extension KeyValueOperation {
  /// The operation's name in coverage reports.
  var kindName: String {
    switch self {
    case .get: "get"
    case .put: "put"
    case .append: "append"
    case .compareAndSet: "compare-and-set"
    case .delete: "delete"
    }
  }
}

extension Operation<KeyValueInput, KeyValueOutput> {
  /// The request and its session, without the result.
  var requestText: Text { "\(KeyValueModel().describe(input)) of session \(client)" }
}
