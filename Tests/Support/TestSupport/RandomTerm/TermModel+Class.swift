/// The manual's rules for teams, marks and totals.
extension TermModel {
  /// The index of the marked assignment, after those with stages.
  static let report = 3
  static let reportPoints = 20

  struct Teams {
    /// By assignment, then by student.
    private(set) var names = Array(repeating: Array(repeating: "", count: 5), count: 4)
    /// The assignments that a roster no longer changes.
    var settled: Set<Int> = []

    mutating func add(_ roster: [String], for assignment: Int?) {
      for index in names.indices where assignment.map({ $0 == index }) ?? !settled.contains(index) {
        names[index] = roster.map { $0 == "N/A" ? "" : $0 }
      }
      if let assignment { settled.insert(assignment) }
    }

    /// A student with their teammates; nil if they differ between the assignments.
    func team(of student: Int, in assignments: [Int]) -> Set<Int>? {
      let teams = Set(
        assignments.map { index in
          Set(
            names[index].indices.filter {
              $0 == student || (!names[index][$0].isEmpty && names[index][$0] == names[index][student])
            })
        })
      return teams.count == 1 ? teams.first : nil
    }
  }

  struct Marks {
    var points: [Int: Int] = [:]
    /// Each student's cell in the last table that had one.
    var cells: [Int: Value] = [:]
    var excusedByTable: Set<Int> = []
  }

  mutating func importMarks(_ cells: [Int: Value]) {
    for (student, cell) in cells where marks.cells.updateValue(cell, forKey: student) != cell {
      if case .points(let points) = cell {
        marks.points[student] = points
        teams.settled.insert(Self.report)
        if marks.excusedByTable.remove(student) != nil { fixed[[student, Self.report]] = nil }
      } else {
        fixed[[student, Self.report]] = .excused
        marks.excusedByTable.insert(student)
      }
    }
  }

  mutating func unmark(_ student: Int) {
    (marks.points[student], marks.cells[student]) = (nil, nil)
    if marks.excusedByTable.remove(student) != nil { fixed[[student, Self.report]] = nil }
  }

  /// The assignments that an upload counts for.
  func assignments(of upload: Upload) -> [Int] {
    upload.assignment.map { [$0] }
      ?? assignments.indices.filter { assignments[$0].stages[upload.weeks[0]] != nil }
  }

  /// How a total is put together.
  struct Total {
    /// The indexes of the grades in each week or assignment.
    let groups: [[Int]]
    /// One for each group; nil for a plain sum.
    let weights: [Int]?
    /// The maximum of each week that nobody is graded in. With weights, it has the weight 1.
    let untouched: [Int]
  }

  /// A student's total in hundredths, in whole numbers only.
  func total(of student: Int, _ total: Total) -> Value {
    let grades = grades(of: student)
    let isKnown = total.groups.contains { group in
      let open = group.filter { grades[$0] != .excused }
      let known = open.filter { grades[$0] != .unknown }
      return !known.isEmpty && (known == open || known.contains { hasWork(student, in: $0) })
    }
    guard isKnown else { return .unknown }
    let maximums = assignments.map { $0.stages.values.flatMap(\.values).reduce(0, +) } + [Self.reportPoints]
    func divided(_ dividend: Int, by divisor: Int) -> Int { (2 * dividend + divisor) / (2 * divisor) }
    let others = total.weights == nil ? total.untouched.reduce(0, +) : total.untouched.count
    // Every maximum divides this.
    let unit = 600
    var (sum, counted, all) = (0, others, others)
    for (number, group) in total.groups.enumerated() {
      let maximum = group.reduce(0) { $0 + maximums[$1] }
      let weight = total.weights?[number] ?? maximum
      let open = group.filter { grades[$0] != .excused }
      all += weight
      guard !open.isEmpty else { continue }
      let earned = open.reduce(0) { sum, index in
        if case .points(let points) = grades[index] { sum + points } else { sum }
      }
      counted += weight
      sum += divided(earned * maximum, by: open.reduce(0) { $0 + maximums[$1] }) * weight * unit / maximum
    }
    return .points(divided(sum * (total.weights == nil ? all : 100), by: counted * unit))
  }
}
