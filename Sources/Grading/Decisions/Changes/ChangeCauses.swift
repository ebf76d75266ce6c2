import GradePolicy
import GradebookDatabase
import Settings

/// Finds in the log why a student's grades changed.
struct ChangeCauses {
  private let byStudent: [String?: [Change]]
  /// The last change of each kind in each week, for those that reach more students than they name.
  private let shared: [Change.Action: [Change]]

  private static let personal: Set<Change.Action> = [
    .received, .adjusted, .extended, .accommodated, .overridden, .corrected, .assigned, .withdrawn, .held,
    .resolved, .renamed,
  ]
  /// The likeliest cause first.
  private static let reaching: [Change.Action] = [.applied, .assigned, .graded, .held, .resolved]

  init(_ changes: [Change]) {
    byStudent = Dictionary(grouping: changes, by: \.student)
    shared = Dictionary(
      uniqueKeysWithValues: Self.reaching.map { action in
        let own = changes.filter { $0.action == action.rawValue }
        return (action, Dictionary(own.map { ($0.week, $0) }) { $1 }.values.sorted { $0.id > $1.id })
      })
  }

  func cause(for student: String, _ entries: [GradeChanges.Entry]) -> String {
    let weeks = Set(entries.flatMap { $0.item?.weeks ?? [] })
    func isRelevant(_ change: Change) -> Bool { weeks.isEmpty || change.week.map(weeks.contains) ?? true }
    let personal = byStudent[student, default: []].filter {
      Change.Action(rawValue: $0.action).map(Self.personal.contains) ?? false
    }
    let others = Self.reaching.lazy.compactMap { shared[$0]?.first(where: isRelevant) }.prefix(1)
    // A change in another week can move the student's free days.
    let found = [personal.filter(isRelevant), personal, Array(others)].first { !$0.isEmpty }
    guard let found else { return "a deadline passed, or lab was upgraded" }
    return found.map(Self.description).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }.joined(
      separator: "; ")
  }

  private static func description(of change: Change) -> String {
    let reason = change.reason.isEmpty ? "" : " (\(change.reason))"
    return switch Change.Action(rawValue: change.action) {
    case .graded: "graded by \(change.who)"
    case .applied: "the regrade was applied" + reason
    case .received: "new submission " + change.words
    case .adjusted: "adjusted by " + change.words + reason
    case .extended, .accommodated: "extension: " + change.words + reason
    case .held: "held: " + change.words
    default: change.words + reason
    }
  }
}
