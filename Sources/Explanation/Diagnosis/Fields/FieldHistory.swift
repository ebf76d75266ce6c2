/// The values that one of a node's numbers, flags, enum cases or small sets has had since the node last started.
///
/// A history shows an update that is missing: a budget that only grows, or an index that stayed behind the others.
package struct FieldHistory {
  let path: String
  private(set) var values: [String]
  /// The handler that last changed it; nil if none has.
  private(set) var lastWrite: Int?

  private static let maxValues: Int = 4
  private static let maxValueLength: Int = 24

  /// The histories of a node's fields outside collections up to an event: the latest change first, and counters last.
  package static func all(of node: Int, in picture: RunPicture, through last: Int) -> [FieldHistory] {
    let own = picture.events[...last].filter { $0.node == node && $0.runsHandler }
    guard let start = own.last(where: { $0.kind == .start }) ?? own.first else { return [] }
    var histories: [String: FieldHistory] = [:]
    var sets: [String: Set<Substring>] = [:]
    func record(_ value: String?, at path: String, in event: Int?) {
      guard !FieldPath(path).steps.contains(where: FieldPath.isSubscript) else { return }
      guard let value, value.plainValue != "[]" || sets[path] != nil, value.count <= maxValueLength else {
        histories[path] = nil
        return
      }
      histories[path, default: FieldHistory(path: path, values: [])].values.append(value)
      histories[path]?.lastWrite = event
    }
    func record(_ changes: [RunPicture.FieldChange], in event: Int?) {
      var changedSets: Set<String> = []
      for change in changes {
        let path = FieldPath(change.path)
        guard path.element == change.path, let member = path.steps.last, member.hasPrefix("{") else {
          if sets[change.path] == nil { record(change.after, at: change.path, in: event) }
          continue
        }
        sets[path.container, default: []].formSymmetricDifference([member.dropFirst().dropLast()])
        changedSets.insert(path.container)
      }
      for name in changedSets {
        record("{" + sets[name, default: []].sorted().joined(separator: ", ") + "}", at: name, in: event)
      }
    }
    record(picture.contents(of: node, after: start.id).fields.map { .init(path: $0, after: $1) }, in: nil)
    for event in own where event.id > start.id { record(event.fields ?? [], in: event.id) }
    return histories.values.filter { $0.values.map(\.plainValue) != ["n\(node)"] }.sorted {
      ($0.rank, $1.lastWrite ?? 0, $0.path) < ($1.rank, $0.lastWrite ?? 0, $1.path)
    }
  }

  /// As many histories as fit: "budget: 500 → 514 → 528; applied: 0".
  package static func text(of histories: [FieldHistory], columns: Int) -> String {
    let lines = histories.map { history in
      let values = (history.values.count > maxValues ? ["…"] : []) + history.values.suffix(maxValues)
      return RunPicture.FieldChange(path: history.path, after: values.joined(separator: " → "))
    }
    return FieldSummary.text(of: lines, columns: columns, marksAdditions: false)
  }

  /// Whether it is a counter, a time or a hash.
  var isNoise: Bool {
    let numbers = values.compactMap { Int($0) }
    let increments = zip(numbers, numbers.dropFirst()).count { $1 == $0 &+ 1 }
    return increments > Self.maxValues && 2 * increments > values.count
      || values.contains(where: FieldNoise.isTimeOrHash)
  }

  private var rank: Int {
    if isNoise { return 3 }
    if values.count > 1 { return 0 }
    // Any other constant is probably a setting.
    return ["0", "false", "true", "none"].contains(values[0].plainValue) ? 1 : 2
  }
}
