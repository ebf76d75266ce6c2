import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords

/// Finds the decisions for a section or the class that students who join it later do not have.
struct GroupDecisions {
  /// Each student's extensions, excuses and adjustments, as they are named in a sentence.
  private var decisions: [String: Set<String>] = [:]

  init(_ open: OpenGradebook) throws {
    let extensions = Dictionary(grouping: try open.gradebook.extensions(), by: \.student)
    let overrides = Dictionary(
      grouping: try open.gradebook.overrides().filter(\.kind.decidesGrade), by: \.student)
    for item in open.schedule.assignments {
      for (student, own) in extensions {
        for (_, granted) in open.schedule.standingExtensions(of: item, among: own).clear {
          let name = granted.scope == .course ? "an accommodation" : "an extension for \(granted.scope.name)"
          decisions[student, default: []].insert("\(name) (\(granted.reason))")
        }
      }
      for (student, own) in overrides {
        let standing = item.parts.compactMap {
          open.schedule.gradeDecision(in: $0, of: item, among: own)?.override
        }
        guard let last = standing.last, last.kind == .excused, !last.isImported else { continue }
        decisions[student, default: []].insert("an excuse from \(last.scope.name) (\(last.reason))")
      }
    }
    for each in try open.gradebook.adjustments() {
      decisions[each.student, default: []].insert("an adjustment in \(each.scope.name) (\(each.reason))")
    }
  }

  /// A line for each decision that most of a group has, and that its new members lack.
  func missed(by students: [Student], since before: [Student]) -> [String] {
    let sections = Set(students.flatMap(\.sections)).sorted()
    let groups: [(word: String, name: String, has: (Student) -> Bool)] =
      [("all", "the class", { _ in true })]
      + sections.map { name in ("section:\(name)", "section \(name)", { $0.sections.contains(name) }) }
    var told: Set<[String]> = []
    return groups.flatMap { group -> [String] in
      let members = Set(before.filter(group.has).map(\.id))
      let joined = students.filter { group.has($0) && !members.contains($0.id) }.map(\.id)
      let counts = Dictionary(members.flatMap { decisions[$0] ?? [] }.map { ($0, 1) }, uniquingKeysWith: +)
      return counts.filter { 2 * $1 > members.count }.keys.sorted().compactMap { decision in
        let lacking = joined.filter {
          decisions[$0]?.contains(decision) != true && told.insert([$0, decision]).inserted
        }
        guard !lacking.isEmpty else { return nil }
        return
          "\(group.name) has \(decision), which its new members do not get: \(lacking.abbreviated(to: 20)). "
          + "To include them, repeat that command for \(group.word.asShellWord)"
      }
    }
  }
}
