import GRDB
import SharedRecords

/// What came of merging another copy of a gradebook.
public struct MergeSummary: Sendable, Equatable {
  /// How many results were new.
  public var results: Int = 0
  /// How many adjustments were new.
  public var adjustments: Int = 0
  /// How many extensions were new.
  public var extensions: Int = 0
  /// What the other copy has and this one does not get, each with the reason.
  public var leftOut: [String] = []
}

extension Gradebook {
  /// A change that a person made, with the values of its own table.
  private struct Decision {
    var change: Change
    /// Nil unless it is an adjustment or an extension. Unlike the change, it follows a renaming.
    let scope: Scope?
    let basis: DecisionBasis?
    let renaming: Renaming?
    let isCumulative: Bool?
    let hundredths: Int?
    let dueMilliseconds: Int?
    let seconds: Int?

    /// Whether it is an extension that ends earlier ones, so that their order matters.
    var replacesOthers: Bool { isCumulative != true || (dueMilliseconds == nil && seconds == nil) }

    /// The same in every copy, because a merge keeps a change's author and time.
    var identity: [String] {
      [
        "\(change.milliseconds)", change.who, change.action, change.student ?? "", change.week ?? "",
        change.words,
      ]
    }
  }

  /// Brings in some weeks' results, adjustments and extensions from another copy. Twice is the same as once.
  public func merge(_ other: Gradebook, weeks: [String]) throws -> MergeSummary {
    var summary = MergeSummary()
    for week in weeks { try mergeResults(of: other, week: week, into: &summary) }
    let theirs = try other.read(Self.decisions)
    try write { database in
      let own = try Self.decisions(in: database)
      let theirs = try theirs.map { decision in
        var decision = decision
        decision.change.student = try decision.change.student.map { try Self.localID(for: $0, in: database) }
        return decision
      }
      let known = Set(own.map(\.identity))
      let students = try String.fetchSet(database, sql: "SELECT student FROM studentEntry")
      let renamings = try renamings()
      let extended = Dictionary(
        own.filter { $0.change.action == Change.Action.extended.rawValue }
          .map { ([$0.change.student, $0.scope?.week], $0.change.milliseconds) }, uniquingKeysWith: max)
      for decision in theirs where !known.contains(decision.identity) {
        if let renaming = decision.renaming, renamings.contains(renaming) { continue }
        let week = decision.scope?.week ?? decision.change.week
        let change = decision.change
        let action = Change.Action(rawValue: change.action)
        func leaveOut(_ reason: String) {
          let subject = [change.student, week].compactMap { $0 }.joined(separator: " ")
          summary.leftOut.append("\(change.action) \(subject): \(change.words) (\(reason))")
        }
        guard let scope = decision.scope, action == .adjusted || action == .extended else {
          leaveOut("repeat it here")
          continue
        }
        if !weeks.contains(scope.week) {
          leaveOut("merge again with --week \(scope.week)")
        } else if !students.contains(change.student ?? "") {
          leaveOut("this student is not in \(file)")
        } else if action == .extended, decision.replacesOthers,
          extended[[change.student, week]] ?? .min > change.milliseconds
        {
          leaveOut("\(file) has a newer extension")
        } else {
          try insert(decision, about: scope, in: database)
          if action == .adjusted { summary.adjustments += 1 } else { summary.extensions += 1 }
        }
      }
    }
    return summary
  }

  private func mergeResults(of other: Gradebook, week: String, into summary: inout MergeSummary) throws {
    let sql = """
      SELECT identity FROM attempt JOIN attemptEnd ON attempt = id WHERE week = ? ORDER BY finishedMilliseconds, id
      """
    let known = try read { try String.fetchSet($0, sql: sql, arguments: [week]) }
    for identity in try other.read({ try String.fetchAll($0, sql: sql, arguments: [week]) })
    where !known.contains(identity) {
      guard let file = try other.attemptFile(identity) else { continue }
      do { if try merge(file) { summary.results += 1 } } catch GradebookError.refused(let reason) {
        summary.leftOut.append(reason)
      }
    }
  }

  /// The changes that a person made with a reason, oldest first.
  private static func decisions(in database: Database) throws -> [Decision] {
    let ids = try IDHistory(in: database)
    let bases = try DecisionBasis.all(in: database)
    return try Row.fetchAll(
      database,
      sql: """
        SELECT change.*, hundredths, dueMilliseconds, seconds, isCumulative,
          COALESCE(adjustment.week, extension.week) AS ownWeek, COALESCE(adjustment.stages, extension.stages) AS ownStages,
          COALESCE(adjustment.assignment, extension.assignment) AS ownAssignment, kind, old, new
        FROM change LEFT JOIN renaming ON renaming.change = change.id
        LEFT JOIN adjustment ON adjustment.change = change.id LEFT JOIN extension ON extension.change = change.id
        WHERE action IN ('adjusted', 'extended', 'assigned', 'removed', 'applied', 'dropped', 'overridden', 'accommodated',
            'renamed', 'team')
          OR change.id IN (SELECT change FROM timeCorrection WHERE timeSource = 'instructor')
          OR change.id IN (SELECT change FROM holdEnd WHERE isAccepted)
        ORDER BY change.id
        """
    ).map { row in
      var change = Change(row)
      change.student = change.student.map { ids.current($0, asOf: change.id) }
      let scope = (row["ownWeek"] as String?).map {
        Scope(week: $0, assignment: row["ownAssignment"], stages: Scope.stages(in: row["ownStages"]))
      }
      return Decision(
        change: change, scope: scope, basis: bases[change.id], renaming: Renaming(row),
        isCumulative: row["isCumulative"],
        hundredths: row["hundredths"], dueMilliseconds: row["dueMilliseconds"], seconds: row["seconds"])
    }
  }

  private func insert(_ decision: Decision, about scope: Scope, in database: Database) throws {
    let change = decision.change
    try database.execute(
      sql: """
        INSERT INTO change (milliseconds, who, action, student, week, assignment, words, reason)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        change.milliseconds, change.who, change.action, change.student, change.week, change.assignment,
        change.words,
        change.reason,
      ])
    let id = database.lastInsertedRowID
    let shared: StatementArguments = [id, change.student] + scope.columns
    try decision.basis?.insert(for: id, in: database)
    if let hundredths = decision.hundredths {
      try database.execute(
        sql:
          "INSERT INTO adjustment (change, student, week, assignment, stages, hundredths) VALUES (?, ?, ?, ?, ?, ?)",
        arguments: shared + [hundredths])
    } else {
      try database.execute(
        sql: """
          INSERT INTO extension (change, student, week, assignment, stages, dueMilliseconds, seconds, isCumulative)
          VALUES (?, ?, ?, ?, ?, ?, ?, ?)
          """, arguments: shared + [decision.dueMilliseconds, decision.seconds, decision.isCumulative])
    }
  }
}
