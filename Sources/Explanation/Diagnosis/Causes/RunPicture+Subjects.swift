import Checkers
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

  /// The data that a handler was called with.
  func input(of event: Event) -> String {
    let named = event.operation.flatMap(facts.request)?.subjects.map(\.name) ?? []
    return ([data(in: event.words, message: event.message)] + named).joined(separator: " ; ")
  }

  /// The data that an effect carries.
  package func output(of effect: Effect) -> String { data(in: effect.words, message: effect.message) }

  private func data(in description: Text, message: Int?) -> String {
    (description.values + [message.flatMap { messages[$0].contents } ?? ""]).joined(separator: " ; ")
  }

  /// The changes of an event that concern a subject: those that are stored under its name, or else persisted values with it.
  package func subjectChanges(of event: Event) -> [FieldChange] {
    let subjects = subjects
    guard !subjects.isEmpty else { return [] }
    let (fields, disk) = (event.fieldChanges, event.diskChanges)
    for changes in [fields, disk] {
      let keyed = changes.filter { change in subjects.contains { $0.isKey(of: change.path) } }
      if !keyed.isEmpty { return keyed }
    }
    // Values that merely contain a subject are mostly bookkeeping of requests, unless they are persisted.
    return disk.filter { mentionsSubject($0.after ?? "") || mentionsSubject($0.before ?? "") }
  }

  /// The fields that are stored under a subject, and the other elements of collections that contain one.
  package func subjectPaths(in fields: [String: String]) -> (keyed: [String], containing: [String]) {
    let subjects = subjects
    let paths = fields.filter { noise?.contains($0, value: $1) != true }.keys.sorted()
    // A record's own fields come before the elements of its collections, which may be many.
    func isNested(_ path: String) -> Bool { FieldPath(path).steps.count(where: FieldPath.isSubscript) > 1 }
    let ordered = paths.filter { !isNested($0) } + paths.filter(isNested)
    let keyed = subjects.flatMap { subject in ordered.filter(subject.isKey) }.grouped(by: \.self).map {
      $0[0]
    }
    // A field with the value in question comes before the others of its key.
    let (withValue, without) = (
      keyed.filter { mentionsSubject(fields[$0] ?? "") }, keyed.filter { !mentionsSubject(fields[$0] ?? "") }
    )
    let others = Set(paths).subtracting(keyed).sorted()
    let holders = others.filter { path in
      subjects.contains { $0.kind != .view && $0.occurs(in: fields[path] ?? "") }
    }
    // A collection that has the subject many times is a history, not its present state.
    let elements = holders.map(FieldPath.init).grouped(by: \.container).map { Set($0.map(\.element)) }
      .filter { $0.count <= 2 }.reduce(into: Set<String>()) { $0.formUnion($1) }
    guard !elements.isEmpty else { return (withValue + without, []) }
    return (withValue + without, others.filter { elements.contains(FieldPath($0).element) })
  }

  /// An event's changes, those that concern a subject first, and counters and timeouts last.
  package func rankedChanges(of event: Event) -> [FieldChange] {
    let ofSubject = subjectChanges(of: event)
    let known = Set(ofSubject)
    // The event's own line has what the week has put into words.
    let reported = event.meaning?.consequences.isEmpty == false ? event.changes : []
    let others = event.fieldChanges.filter { change in
      !known.contains(change)
        && !reported.contains {
          $0.before == change.before?.plainValue && $0.after == change.after?.plainValue
        }
    }
    var counts: [String: Int] = [:]
    let ranked = (ofSubject + others).map { change -> (rank: Int, change: FieldChange) in
      if noise?.contains(change) == true { return (20, change) }
      if known.contains(change) { return (0, change) }
      let container = FieldPath(change.path).container
      counts[container, default: 0] += 1
      if mentionsSubject(change.valueText) { return (1, change) }
      // Every collection gets a turn before one of them gets a second.
      return ((change.before != nil && change.after != nil ? 1 : 2) + min(10, counts[container] ?? 0), change)
    }
    return ranked.sorted { $0.rank < $1.rank }.map(\.change)
  }

  /// The changes of an event apart from counters and timeouts.
  package func substantialChanges(of event: Event) -> [FieldChange] {
    event.fieldChanges.filter { noise?.contains($0) != true }
  }

  /// Two requests to a provided node that differ but have one identifier, which is all that describes them. One is about a subject.
  var sendsWithReusedIdentifier: [(event: Int, description: String)] {
    let sends = events.flatMap { event in
      event.sends.compactMap { effect in
        effect.message.map { (event: event.id, description: effect.content ?? "", message: messages[$0]) }
      }
    }.filter { facts.isGiven($0.message.to) && $0.description.split(separator: " ").count == 2 }
    return sends.grouped(by: \.description).map { $0.grouped(by: \.message.payload).map { $0[0] } }.filter {
      $0.count == 2 && $0.contains { mentionsSubject($0.message.contents ?? "") }
    }.joined().map { ($0.event, $0.description) }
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

extension RunPicture.Message {
  /// The contents of a message to or from a provided node, without its correlation number and the name of its case.
  package var payload: String? {
    guard let rest = contents?.replacing(/,? ?\bcall[ =]\d+/, with: "") else { return nil }
    return rest.hasPrefix(label + "(") && rest.hasSuffix(")")
      ? String(rest.dropFirst(label.count + 1).dropLast()) : rest
  }
}
