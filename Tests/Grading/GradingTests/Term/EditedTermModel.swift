/// What an instructor means by each command, however course.yaml changes afterwards. It shares no code with `lab`.
///
/// Times are minutes on the wall clock, so a corrected time zone changes nothing here.
struct EditedTermModel {
  struct Assignment {
    /// Stays the same when the name or the stages change.
    let id: Int
    var name: String
    var stages: [String]
    var due: Int
  }

  /// What a command named: an assignment, or the week with the assignments and stages that it had.
  struct Target {
    let ids: [Int]
    let stages: [String]
    let isWeek: Bool
  }

  enum Time {
    case none
    case days(Int)
    case until(Int)
  }
  enum Ruling: Equatable {
    case excused
    case fraction(Double, command: Int)
  }
  enum Cell: Equatable {
    case points(Double)
    case excused, undefined
  }

  struct Student {
    var files: [(stages: [String], minute: Int, passing: [String], builds: Bool)] = []
    var extensions: [(target: Target, time: Time)] = []
    var adjustments: [Int: Double] = [:]
    /// By stage.
    var rulings: [String: Ruling] = [:]
  }

  static let day = 24 * 60
  var assignments: [Assignment]
  var points: [String: Int]
  var students: [String: Student] = [:]

  func maximum(of stages: [String]) -> Double { Double(stages.reduce(0) { $0 + points[$1, default: 0] }) }

  func files(of id: String, for stages: [String]) -> [(
    stages: [String], minute: Int, passing: [String], builds: Bool
  )] {
    students[id, default: Student()].files.filter { $0.stages.contains(where: stages.contains) }
  }

  /// Each week of an assignment has its own files and rulings. Excused weeks scale the others up.
  func grade(of id: String, in assignment: Assignment) -> Cell {
    let student = students[id, default: Student()]
    var sum = (set: 0.0, earned: 0.0, excused: 0.0)
    var isAdjustable = false
    for stages in Dictionary(grouping: assignment.stages, by: \.first).values {
      let rulings = stages.map { student.rulings[$0] }
      guard rulings.allSatisfy({ $0 == rulings[0] }) else { return .undefined }
      switch rulings[0] {
      case .excused: sum.excused += maximum(of: stages)
      case .fraction(let fraction, _): sum.set += fraction * maximum(of: stages)
      case nil:
        isAdjustable = true
        guard let file = files(of: id, for: stages).last(where: \.builds) else { continue }
        let lateDays = (max(0, file.minute - due(of: student, in: assignment)) + Self.day - 1) / Self.day
        sum.earned += maximum(of: stages.filter(file.passing.contains)) * max(0, 1 - 0.1 * Double(lateDays))
      }
    }
    let whole = maximum(of: assignment.stages)
    guard sum.excused < whole else { return .excused }
    let adjusted = isAdjustable ? max(0, sum.earned + student.adjustments[assignment.id, default: 0]) : 0
    return .points((sum.set + adjusted) * whole / (whole - sum.excused))
  }

  private func due(of student: Student, in assignment: Assignment) -> Int {
    var due = assignment.due
    for (target, time) in student.extensions {
      let isInWeek = target.isWeek && assignment.stages.allSatisfy(target.stages.contains)
      guard isInWeek || target.ids.contains(assignment.id) else { continue }
      switch time {
      case .none: due = assignment.due
      case .days(let days): due = max(due, assignment.due + days * Self.day)
      case .until(let minute): due = max(due, minute)
      }
    }
    return due
  }
}
