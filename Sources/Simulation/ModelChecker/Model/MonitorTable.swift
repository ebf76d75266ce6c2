import Checkers
@_spi(Checker) import LabKit
import Runner

/// The states of a stage's monitor and of a project's invariants, by ids, and how steps change them.
final class MonitorTable {
  /// The id of a monitor that has found a violation.
  static let violated: Int32 = -1

  private struct Key: Hashable {
    let monitor: any SafetyMonitor

    static func == (first: Key, second: Key) -> Bool {
      func isEqual<Monitor: SafetyMonitor>(_ monitor: Monitor) -> Bool {
        monitor == second.monitor as? Monitor
      }
      return isEqual(first.monitor)
    }

    func hash(into hasher: inout Hasher) { monitor.hash(into: &hasher) }
  }

  private let table: TransitionTable
  private var monitors: ValueInterner<Key> = ValueInterner()
  private var successors: [Int: Int32] = [:]
  private var memories: [[Int32]: Int32] = [:]

  /// The first monitor has the id 0.
  init(_ first: any SafetyMonitor, table: TransitionTable) {
    self.table = table
    _ = monitors.id(of: Key(monitor: first))
  }

  subscript(id: Int32) -> any SafetyMonitor { monitors.values[Int(id)].monitor }

  /// Nil if it is not known yet.
  func monitor(_ id: Int32, after observation: Int32, mayLearn: Bool) throws -> Int32? {
    if observation == 0 { return id }
    if let known = successors[pairKey(id, observation)] { return known }
    guard mayLearn else { return nil }
    var (monitor, next) = (self[id], Self.violated)
    do {
      var reader = EventReader()
      for input in table.observations.values[Int(observation)] {
        switch input {
        case .request(let body, let token): try monitor.note(request: body, token: token)
        case .record(let record): try monitor.observe(reader.event(for: record, at: 0))
        case .endOfEvent: try monitor.endEvent()
        }
      }
      monitor.forgetWitnesses()
      next = Int32(monitors.id(of: Key(monitor: monitor)))
    } catch is Violation {
      // The replay in the engine reports it.
    }
    successors[pairKey(id, observation)] = next
    return next
  }

  /// The memory of the program's own invariants once they have seen these nodes. Nil if it is not known yet.
  func memory(_ id: Int32, after observation: Int32, nodes: ArraySlice<Int32>, mayLearn: Bool) throws
    -> Int32?
  {
    let key = [id, observation] + nodes
    if let known = memories[key] { return known }
    guard mayLearn else { return nil }
    let states = nodes.map { table.states.values[Int($0)] }
    let values = states.compactMap(\.value)
    guard values.count == states.count else { return id }
    var replies: [Int: [UInt8]] = [:]
    for case .record(.replied(_, _, let operation, _, let body)) in table.observations.values[
      Int(observation)]
    {
      replies[operation] = body
    }
    let call = InvariantCall(
      states: values, disks: states.map(\.disk), uptimes: states.map(\.uptime), memory: Int(id),
      replies: replies)
    let next = try table.oracle.memory(after: call).map { Int32(clamping: $0) } ?? Self.violated
    memories[key] = next
    return next
  }
}
