/// Knossos's `mutex` model: acquisitions and releases alternate in some linearization. Any client may release the lock.
///
/// Operations of one kind are interchangeable, so no search is needed. Each takes effect as late as it can. If the lock is
/// then in the wrong state, the pending operation of the other kind with the earliest deadline goes first.
public struct MutexChecker: Sendable {
  /// An operation of the workload.
  public enum Input: Sendable, Hashable { case acquire, release }

  /// The reply to a successful operation.
  public enum Output: Sendable, Hashable { case done }

  private typealias Entry = Operation<Input, Output>

  private static let requirement: Requirement = Requirement(
    "mutex", stage: nil, title: "Mutual exclusion", source: "Jepsen's \("mutex") checker",
    sentence: "A lock is acquired only while it is free, and released only while it is held.")

  /// Creates a checker.
  public init() {}

  /// Reports the first operation to return that no linearization explains.
  public func check(_ history: History<Input, Output>) -> Verdict {
    let operations = history.operations.filter { !$0.hasFailed }
    let deadlines = operations.map(\.deadline)
    // Sorted by deadline, with the earliest last.
    var pending: [Input: [Int]] = [:]
    var isApplied = Array(repeating: false, count: operations.count)
    var (called, isHeld) = (0, false)
    for index in operations.indices.sorted(by: { deadlines[$0] < deadlines[$1] })
    where deadlines[index] < .max && !isApplied[index] {
      while called < operations.count, operations[called].call <= deadlines[index] {
        let kind = operations[called].input
        let position = pending[kind, default: []].partitioningIndex { deadlines[$0] < deadlines[called] }
        pending[kind, default: []].insert(called, at: position)
        called += 1
      }
      let kind = operations[index].input
      if isHeld == (kind == .acquire) {
        guard let other = pending[isHeld ? .release : .acquire]?.popLast() else {
          return .violated(
            Violation(Self.requirement, seen: evidence(against: operations[index], in: operations)))
        }
        isApplied[other] = true
      }
      if let position = pending[kind]?.lastIndex(of: index) { pending[kind]?.remove(at: position) }
      isHeld = kind == .acquire
    }
    return .holds
  }

  private func evidence(against failing: Entry, in operations: [Entry]) -> Text {
    guard
      let previous = operations.last(where: {
        $0.input == failing.input && $0.id != failing.id && $0.deadline <= failing.deadline
      })
    else { return "\(failing.label) released the lock before any client had acquired it." }
    let seen: Text =
      failing.input == .acquire
      ? "\(previous.label) and \(failing.label) both acquired the lock, with no release between them."
      : "\(previous.label) and \(failing.label) both released the lock, with no acquisition between them."
    let overlapping = operations.filter {
      $0.input != failing.input && $0.call <= failing.deadline
        && $0.deadline >= min(previous.call, failing.call)
    }
    guard let example = overlapping.last else { return seen }
    return seen
      + " Each one that could be between them, such as \(example.label), is needed to explain another operation."
  }
}
