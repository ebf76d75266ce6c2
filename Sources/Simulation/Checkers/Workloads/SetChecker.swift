/// Jepsen's `set` and `set-full` checkers, for a set that only grows.
public enum SetChecker: Sendable {
  /// `set`: the last read has every acknowledged element, and only attempted ones.
  case finalRead
  /// `set-full`: an element that was acknowledged or read is not lost permanently, and no read has it twice.
  /// Unless `allowsStaleReads`, no later read may miss it.
  case allReads(allowsStaleReads: Bool)

  /// An operation of the workload.
  public enum Input: Sendable, Equatable {
    /// Returns all elements.
    case read
    case add(String)
  }

  private typealias Entry = Operation<Input, [String]>

  /// What the reads show of one element. Reads are numbered in the order of their calls.
  private struct Visibility {
    let element: String
    /// When its last addition was called. Reads that returned earlier do not count.
    var start: Int
    /// The addition or read that first showed it to exist.
    var proof: Entry?
    var lastPresent: Int = -1
    var lastAbsent: Int = -1

    mutating func confirm(by operation: Entry) {
      if operation.deadline >= start, operation.deadline < proof?.deadline ?? .max { proof = operation }
    }
  }

  /// Reports the first wrong element. A history that shows nothing about its elements is undecided.
  public func check(_ history: History<Input, [String]>) -> Verdict {
    let reads = history.operations.filter { $0.input == .read && $0.output != nil }
    let additions = history.operations.compactMap { operation -> (element: String, operation: Entry)? in
      if case .add(let element) = operation.input { (element, operation) } else { nil }
    }
    guard let last = reads.max(by: { $0.deadline < $1.deadline }) else {
      return .undecided(reason: "The set was never read.")
    }
    return switch self {
    case .finalRead: check(last, against: additions)
    case .allReads(let allowsStaleReads): check(reads, against: additions, allowsStaleReads: allowsStaleReads)
    }
  }

  private func check(_ read: Entry, against additions: [(element: String, operation: Entry)]) -> Verdict {
    let (members, attempted) = (Set(read.output ?? []), Set(additions.map(\.element)))
    let lost = additions.filter { $0.operation.output != nil && !members.contains($0.element) }
    if let (element, addition) = lost.first {
      return violation(
        missing(element, from: read, after: addition) + " Lost elements: \(Set(lost.map(\.element)).count).")
    }
    guard let element = read.output?.first(where: { !attempted.contains($0) }) else { return .holds }
    return violation("\(read.label) read \(element), which no client tried to add.")
  }

  private func check(
    _ reads: [Entry], against additions: [(element: String, operation: Entry)], allowsStaleReads: Bool
  ) -> Verdict {
    var indices: [String: Int] = [:]
    var states: [Visibility] = []
    for (element, addition) in additions {
      if let index = indices[element] {
        states[index].start = addition.call
      } else {
        indices[element] = states.count
        states.append(Visibility(element: element, start: addition.call))
      }
    }
    for (element, addition) in additions {
      if let index = indices[element] { states[index].confirm(by: addition) }
    }
    for (number, read) in reads.enumerated() {
      var members = Set<String>(minimumCapacity: read.output?.count ?? 0)
      let end = read.deadline
      for element in read.output ?? [] {
        guard members.insert(element).inserted else {
          return violation("\(read.label) read \(element) more than once.")
        }
        guard let index = indices[element], states[index].start <= end else { continue }
        states[index].lastPresent = number
        states[index].confirm(by: read)
      }
      for index in states.indices where states[index].start <= end && states[index].lastPresent != number {
        states[index].lastAbsent = number
      }
    }

    let missed = states.filter {
      $0.lastAbsent >= 0 && $0.proof?.deadline ?? .max < reads[$0.lastAbsent].call
    }
    let lost = missed.filter { $0.lastPresent < $0.lastAbsent }
    if let state = lost.first ?? (allowsStaleReads ? nil : missed.first), let proof = state.proof {
      let count: Text =
        lost.isEmpty ? " Elements with stale reads: \(missed.count)." : " Lost elements: \(lost.count)."
      return violation(missing(state.element, from: reads[state.lastAbsent], after: proof) + count)
    }
    return states.contains { $0.lastPresent > $0.lastAbsent }
      ? .holds : .undecided(reason: "No added element is in the last read, and none is known to be lost.")
  }

  private func missing(_ element: String, from read: Entry, after proof: Entry) -> Text {
    proof.input == .read
      ? "\(proof.label) read \(element), but it is missing from the read \(read.label)."
      : "\(proof.label) added \(element), but it is missing from the read \(read.label)."
  }

  private func violation(_ seen: Text) -> Verdict {
    let name = if case .finalRead = self { "set" } else { "set-full" }
    let requirement = Requirement(
      name, stage: nil, title: "Set contents", source: "Jepsen's \(name) checker",
      sentence: "The set keeps each element that was added, and gains no others.")
    return .violated(Violation(requirement, seen: seen))
  }
}
