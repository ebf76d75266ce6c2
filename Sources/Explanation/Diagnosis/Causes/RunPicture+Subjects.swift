import Checkers
import LabKit
import Runner

/// The data that a failure is about, in the run's fields, disks and messages.
extension RunPicture {
  private static let maxSubjects: Int = 6

  /// The subjects to look for in the student's data.
  var subjects: [Subject] {
    let followed = facts.explainer.followedSubjects
    return (facts.subjects ?? []).filter { !followed.contains($0.kind) }
  }

  /// Takes the violation's subjects, or else those of the requests that it refers to.
  mutating func findSubjects() {
    var all = facts.subjects ?? []
    if all.isEmpty {
      let asked = operations.filter(\.isConcerned)
      all = asked.compactMap { $0.requests.first.flatMap { events[$0].operation }.flatMap(facts.request) }
        .flatMap(\.subjects)
    }
    facts.subjects = all.isEmpty ? nil : all.grouped(by: \.self).prefix(Self.maxSubjects).map { $0[0] }
    violation.subjects = subjects.isEmpty ? nil : subjects.map(\.name)
  }

  /// Whether a value contains one of the subjects.
  package func mentionsSubject(_ value: String) -> Bool { subjects.contains { $0.occurs(in: value) } }

  /// Whether a part of a value is stored under a subject, or contains one.
  package func mentionsSubject(_ keys: [String], _ value: InspectedValue) -> Bool {
    subjects.contains { $0.occurs(in: keys.last ?? "") || $0.occurs(in: value, named: keys.last ?? "") }
  }

  /// Whether a handler was called with a subject, or passes one on.
  func mentionsSubject(_ event: Event) -> Bool {
    let named = event.operation.flatMap(facts.request)?.subjects.map(\.name) ?? []
    return mentionsSubject(in: event.words.values + named, message: event.message)
      || event.effects.contains(where: mentionsSubject)
  }

  /// Whether an effect carries a subject.
  package func mentionsSubject(_ effect: Effect) -> Bool {
    mentionsSubject(in: effect.words.values, message: effect.message)
  }

  private func mentionsSubject(in data: [String], message: Int?) -> Bool {
    data.contains(where: mentionsSubject)
      || mentionsSubject([], message.flatMap { messages[$0].value } ?? .empty)
  }

  func isUnderSubject(_ path: FieldPath) -> Bool { subjects.contains { $0.isKey(of: path) } }

  /// The changes of an event that concern a subject: those that are stored under its name, or else persisted values with it.
  package func subjectChanges(of event: Event) -> [ValueChange] {
    guard !subjects.isEmpty else { return [] }
    for changes in [event.fieldChanges, event.diskChanges] {
      let keyed = changes.filter { change in
        isUnderSubject(change.path)
          || change.values.contains { value in
            !value.parts(at: change.path) { path, _ in isUnderSubject(path) }.isEmpty
          }
      }
      if !keyed.isEmpty { return keyed }
    }
    // Values that merely contain a subject are mostly bookkeeping of requests, unless they are persisted.
    return event.diskChanges.filter { $0.values.contains { mentionsSubject([], $0) } }
  }

  /// The first subject, if a node has changed something that it stores under that name.
  package func subjectField(on node: Int) -> FieldQuery? {
    guard let subject = subjects.first, !subject.isNumber,
      let query = FieldQuery(node: node, keys: [subject.name])
    else { return nil }
    let isChanged = FieldHistory(of: query, in: self).entries.contains { events[$0.event].kind != .start }
    return isChanged ? query : nil
  }

  /// An event's changes of fields: those that concern a subject first, and counters and timeouts last.
  package func rankedChanges(of event: Event) -> [ValueChange] {
    let ofSubject = subjectChanges(of: event)
    // The event's own line has what the week has put into words.
    let isDescribed = event.meaning?.consequences.isEmpty == false && event.kind != .start
    var counts: [[String]: Int] = [:]
    let ranked = event.fieldChanges.filter { !isDescribed || !event.reports($0) }.map {
      change -> (rank: Int, change: ValueChange) in
      if noise?.contains(change) == true { return (20, change) }
      if ofSubject.contains(change) { return (0, change) }
      counts[change.path.container, default: 0] += 1
      if change.after.map({ mentionsSubject([], $0) }) == true { return (1, change) }
      // Every collection gets a turn before one of them gets a second.
      let turn = min(10, counts[change.path.container] ?? 0)
      // What a restart has lost matters more than what it has reset.
      if event.kind == .start { return (turn + (change.after == nil ? 0 : 2), change) }
      return (turn + (change.before == nil ? 1 : 0) + (change.after == nil ? 3 : 1), change)
    }
    return ranked.sorted { $0.rank < $1.rank }.map(\.change)
  }

  /// The changes of an event apart from counters and timeouts.
  package func substantialChanges(of event: Event) -> [ValueChange] {
    event.fieldChanges.filter { noise?.contains($0) != true }
  }

  /// The first and the last events that mention a subject, without repetitions.
  func mentions() -> [Int] {
    guard !subjects.isEmpty else { return [] }
    let all = events.filter { event in
      ([event.words] + event.effects.map(\.words)).flatMap(\.values).contains(where: mentionsSubject)
    }.grouped(by: \.words.values).map { $0[0].id }
    // A subject that is everywhere singles out no event.
    guard all.count <= 60, let last = all.last.map({ events[$0] }) else { return [] }
    // The node's next handler may be the one that forgets it.
    let next = events[(last.id + 1)...].first { $0.node == last.node && isHandledByStudent($0) }
    return Set(all.prefix(8) + all.suffix(15) + [next?.id ?? last.id]).sorted()
  }
}
