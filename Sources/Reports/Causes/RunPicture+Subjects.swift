import Foundation

/// The data that a failure is about: a log entry, a key, an order or an account.
extension RunPicture {
  private static let maxSubjects: Int = 8

  /// Takes the subjects from the evidence, or else from the requests that it refers to.
  mutating func findSubjects() {
    let words = facts.evidence.split { !$0.isLetter && !$0.isNumber }
    if !roles.isEmpty, facts.kind != .progress {
      violation.index = zip(words, words.dropFirst()).lazy.compactMap { $0 == "index" ? Int($1) : nil }.first
    }
    // A plain word, such as "tea", is a subject if a node uses it as a key.
    var keys: Set<Substring> = []
    for change in events.flatMap(\.fieldChanges) {
      for step in change.path.split(separator: "[").dropFirst() { keys.insert(step.prefix { $0 != "]" }) }
    }
    var subjects = Self.names(in: facts.evidence) + words.filter { keys.contains($0) && Self.isPlainWord($0) }
    if subjects.isEmpty {
      let asked = operations.filter { $0.isConcerned || $0.replies.contains(violation.event ?? -1) }
      subjects = asked.flatMap { Self.names(in: $0.words) }
    }
    var seen: Set<Substring> = []
    let unique = subjects.filter { seen.insert($0).inserted }.prefix(Self.maxSubjects).map(String.init)
    violation.subjects = unique.isEmpty ? nil : unique
  }

  private static func isPlainWord(_ word: Substring) -> Bool { word.allSatisfy(\.isLetter) }

  /// Whether a text has one of the subjects as a whole word.
  func mentionsSubject(_ text: String) -> Bool {
    (violation.subjects ?? []).contains { subject in
      guard text.contains(subject) else { return false }
      let parts = text.components(separatedBy: subject)
      return zip(parts, parts.dropFirst()).contains { before, after in
        [before.last, after.first].allSatisfy { $0.map { !$0.isLetter && !$0.isNumber } ?? true }
      }
    }
  }

  /// The changes of an event that concern a subject: those that are stored under its name, or else persisted values with it.
  func subjectChanges(of event: Event) -> [FieldChange] {
    guard violation.subjects != nil else { return [] }
    let (fields, disk) = (event.fieldChanges, event.diskChanges)
    for changes in [fields, disk] {
      let keyed = changes.filter { mentionsSubject($0.path) }
      if !keyed.isEmpty { return keyed }
    }
    // Values that merely contain a subject are mostly bookkeeping of requests, unless they are persisted.
    return disk.filter { mentionsSubject($0.after ?? $0.before ?? "") }
  }
}
