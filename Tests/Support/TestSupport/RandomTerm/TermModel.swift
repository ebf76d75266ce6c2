/// The manual's rules for grades, in whole days and without any of the gradebook's code.
struct TermModel {
  struct Assignment {
    let name: String
    /// The points of its stages, by week.
    let stages: [String: [String: Int]]
    var due: Int
  }

  struct Upload {
    let serial: Int
    let day: Int
    let sender: Int
    var owners: Set<Int>
    /// Nil if it is for a whole week.
    let assignment: Int?
    let weeks: [String]
    let passing: Set<String>
  }

  struct MoreTime {
    let student: Int
    /// Nil for an accommodation.
    let assignment: Int?
    let days: Int
    /// The date that the student was given.
    let until: Int
    let serial: Int
  }

  enum Value: Equatable {
    case points(Int)
    case excused, unknown
  }

  var assignments: [Assignment]
  var percent = 10
  var cap = 100
  var freeDays = 0
  var countsBest = false
  var hardStop: Int?
  var uploads: [Upload] = []
  var moreTime: [MoreTime] = []
  /// By student and assignment.
  var adjustments: [[Int]: [Int]] = [:]
  var fixed: [[Int]: Value] = [:]
  /// The serial of the upload that was chosen.
  var chosen: [[Int]: Int] = [:]
  var teams = Teams()
  var marks = Marks()

  private struct Outcome {
    var points = 0
    var freeDays = 0
    var serial: Int?
  }

  /// By assignment, then by week.
  private func outcomes(of student: Int) -> [[String: Outcome]] {
    let own = moreTime.filter { $0.student == student }
    var outcomes: [[String: Outcome]] = assignments.map { _ in [:] }
    func spent(_ index: Int) -> Int { outcomes[index].values.map(\.freeDays).max() ?? 0 }
    for serial in [0] + own.map(\.serial) {
      for index in assignments.indices.sorted(by: { assignments[$0].due < assignments[$1].due }) {
        let granted = own.filter { $0.serial <= serial }
        let standing = granted.filter { $0.assignment == nil }.map(\.days).max() ?? 0
        let base = assignments[index].due + standing
        let due = granted.filter { $0.assignment == index }.map {
          max($0.days > 0 ? base + $0.days : 0, $0.until)
        }.reduce(base, max)
        let free = freeDays - assignments.indices.filter { $0 != index }.map(spent).reduce(0, +)
        for week in assignments[index].stages.keys {
          outcomes[index][week] = outcome(
            student, index, week, due: due, free: free, former: outcomes[index][week]?.serial)
        }
      }
    }
    return outcomes
  }

  /// Whether a student has points of their own in an assignment, and not only a 0 for a missing submission.
  func hasWork(_ student: Int, in index: Int) -> Bool {
    fixed[[student, index]] != nil || adjustments[[student, index]] != nil
      || outcomes(of: student)[index].values.contains { $0.serial != nil }
  }

  /// A student's grade in each assignment and then in the report, in hundredths.
  func grades(of student: Int) -> [Value] {
    let outcomes = outcomes(of: student)
    return assignments.indices.map { index in
      if let value = fixed[[student, index]] { return value }
      let manual = adjustments[[student, index]] ?? []
      let isRead = assignments[index].stages.keys.allSatisfy { !submissions(for: index, in: $0).isEmpty }
      guard isRead || !manual.isEmpty || outcomes[index].values.contains(where: { $0.serial != nil }) else {
        return .unknown
      }
      return .points(max(0, outcomes[index].values.map(\.points).reduce(0, +) + manual.reduce(0, +)))
    } + [fixed[[student, Self.report]] ?? marks.points[student].map(Value.points) ?? .unknown]
  }

  func submissions(for index: Int, in week: String) -> [Upload] {
    uploads.filter { $0.weeks.contains(week) && $0.assignment ?? index == index }.sorted {
      ($0.day, $0.serial) < ($1.day, $1.serial)
    }
  }

  private func outcome(_ student: Int, _ index: Int, _ week: String, due: Int, free: Int, former: Int?)
    -> Outcome
  {
    guard fixed[[student, index]] != .excused else { return Outcome() }
    func score(_ upload: Upload) -> Outcome {
      let earned =
        100
        * assignments[index].stages[week, default: [:]].filter { upload.passing.contains($0.key) }.values
        .reduce(0, +)
      let late = max(0, upload.day - due)
      let used = percent > 0 && earned > 0 ? min(late, free) : 0
      return Outcome(
        points: earned - earned * min(cap, (late - used) * percent) / 100, freeDays: used,
        serial: upload.serial)
    }
    if let choice = uploads.first(where: {
      $0.serial == chosen[[student, index]] && $0.owners.contains(student)
    }) {
      return score(choice)
    }
    let valid = submissions(for: index, in: week).filter {
      $0.owners.contains(student) && $0.day <= due + (hardStop ?? 999)
    }
    let isLast = assignments.allSatisfy { $0.stages[week] == nil || $0.due <= assignments[index].due }
    let lastOnTime = valid.lastIndex { $0.assignment != nil || $0.day <= due || percent == 0 }
    let candidates = valid.dropFirst(countsBest ? 0 : isLast ? max(0, valid.count - 1) : lastOnTime ?? 0).map(
      score)
    let best = candidates.first { $0.points == candidates.map(\.points).max() } ?? Outcome()
    return valid.first { $0.serial == former }.map(score).flatMap { $0.points > best.points ? $0 : nil }
      ?? best
  }
}
