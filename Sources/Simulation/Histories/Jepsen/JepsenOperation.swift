import Checkers

/// An operation to write to `history.edn`.
public struct JepsenOperation: Sendable {
  private let client: Int?
  private let function: String
  private let value: EDN
  private let outcome: Outcome<EDN>
  private let microseconds: ClosedRange<Int>

  /// Creates an operation. Without a client, it is a fault of the nemesis, which starts and stops at the two times.
  public init(
    client: Int?, _ function: String, _ value: EDN, outcome: Outcome<EDN>, microseconds: ClosedRange<Int>
  ) {
    self.client = client
    self.function = function
    self.value = value
    self.outcome = outcome
    self.microseconds = microseconds
  }

  /// Creates an operation on one of Jepsen's independent registers. A comparison that finds another value has failed.
  public init(
    client: Int, _ input: KeyValueInput, outcome: Outcome<KeyValueOutput>, microseconds: ClosedRange<Int>
  ) {
    let (function, value): (String, EDN) =
      switch input {
      case .get: ("read", .nothing)
      case .put(_, let value): ("write", .string(value))
      case .delete: ("write", .nothing)
      case .append(_, let suffix): ("append", .string(suffix))
      case .compareAndSet(_, let old, let new): ("cas", .vector([EDN(old), .string(new)]))
      }
    let key = EDN.string(input.key)
    let result: Outcome<EDN> =
      switch outcome {
      case .ok(.value(let read)): .ok(.vector([key, EDN(read)]))
      case .ok(.swapped(false)), .failed: .failed
      case .ok: .ok(.vector([key, value]))
      case .unknown: .unknown
      }
    self.init(client: client, function, .vector([key, value]), outcome: result, microseconds: microseconds)
  }

  /// The text of `history.edn`: one map per line, in the order of time.
  public static func edn(of operations: [JepsenOperation]) -> String {
    let processCount = (operations.compactMap(\.client).max() ?? 0) + 1
    var events: [(time: Int, rank: Int, fields: String)] = []
    var processes: [Int: Int] = [:]
    var previous: [Int?: (time: Int, rank: Int)] = [:]
    for operation in operations.sorted(by: { ($0.call, $0.end) < ($1.call, $1.end) }) {
      let process = operation.client.map { EDN.integer(processes[$0] ?? $0) } ?? .keyword("nemesis")
      // At one instant, invocations come first, so that operations stay concurrent. A client's own events keep their order.
      func add(at time: Int, rank: Int, _ type: String, _ function: String, _ value: EDN) {
        let own = previous[operation.client].flatMap { $0.time == time ? $0.rank + 1 : nil } ?? rank
        previous[operation.client] = (time, own)
        events.append((time, own, ":type :\(type), :process \(process), :f :\(function), :value \(value)"))
      }
      guard let client = operation.client else {
        add(at: operation.call, rank: 0, "info", "start-" + operation.function, operation.value)
        add(at: operation.end, rank: 1, "info", "stop-" + operation.function, operation.value)
        continue
      }
      add(at: operation.call, rank: 0, "invoke", operation.function, operation.value)
      switch operation.outcome {
      case .ok(let result): add(at: operation.end, rank: 1, "ok", operation.function, result)
      case .failed: add(at: operation.end, rank: 1, "fail", operation.function, operation.value)
      case .unknown:
        add(at: operation.end, rank: 1, "info", operation.function, operation.value)
        // As in Jepsen, the client continues as a new process, because its operation stays open.
        processes[client, default: client] += processCount
      }
    }
    events.sort { ($0.time, $0.rank) < ($1.time, $1.rank) }
    return events.enumerated().map {
      "{:index \($0), :time \(($1.time - events[0].time) * 1_000), \($1.fields)}\n"
    }.joined()
  }

  private var call: Int { microseconds.lowerBound }
  private var end: Int { microseconds.upperBound }
}
