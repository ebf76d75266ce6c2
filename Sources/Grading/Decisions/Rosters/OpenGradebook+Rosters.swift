import GradebookDatabase
import Intake
import Platform
import Rosters
import Settings

extension OpenGradebook {
  /// What the teams in a roster are for.
  package enum TeamUse {
    /// The assignments that still follow the roster. A row that is the same as when the file was last read changes nothing.
    case changedRows
    /// The same assignments, with every row.
    case allRows
    /// As `changedRows`, unless they are just the teams of the work that is being graded.
    case grading(GradeItem)
    /// These assignments alone.
    case named([GradeItem])
  }

  /// Adds a roster to the class, and returns the lines to print.
  package func enrol(_ file: RosterFile, teams use: TeamUse = .changedRows) throws -> [String] {
    let roster = file.roster
    let (before, former) = (try gradebook.students(), try ClassTeams(gradebook))
    let cells = roster.hasTeams ? Dictionary(roster.students.map { ($0.id, $0.team) }) { $1 } : [:]
    let earlier = try gradebook.teamCells(inRosterAt: file.path.absolutePath)
    let changed = cells.filter { earlier[$0.key] != $0.value }
    var skipped = Set(cells.keys).subtracting(changed.keys)
    switch use {
    case .changedRows: break
    case .allRows: skipped = []
    case .grading(let item):
      let listed = roster.teams(among: before)
      let own = former.students(before, in: item)
      if listed.count == cells.count, own.allSatisfy({ listed[$0.id] ?? $0.team == $0.team }) {
        skipped = Set(cells.keys)
      }
    case .named(let assignments):
      guard roster.hasTeams else {
        throw UsageError(
          "\(file.path) has no column \"team\", so it names no teams for \(assignments[0].name)")
      }
      skipped = Set(cells.keys)
    }
    var lines = try roster.enrol(in: gradebook, option: option, skippingTeams: skipped)
    try gradebook.remember([InputFile.input(at: file.path, content: file.content, kind: InputFile.roster)])
    let after = try gradebook.students()
    let report = TeamReport(file: file, option: option, students: after, former: former)
    if case .named(let assignments) = use {
      for assignment in assignments {
        try former.name(
          roster.teams(among: after), for: assignment, reason: "from \(file.path)", in: gradebook)
      }
      // A mistyped id would leave a student out of their team.
      let added = Set(after.map(\.id)).subtracting(before.map(\.id)).sorted()
      if !added.isEmpty, !before.isEmpty {
        lines.append(
          "\(file.path): not in the class before, so check these ids: \(added.abbreviated(to: 20))")
      }
      lines += report.lines(forNamed: assignments, now: try ClassTeams(gradebook))
    } else if roster.hasTeams {
      try gradebook.remember(teamCells: changed, inRosterAt: file.path.absolutePath)
      lines += report.lines(since: before, schedule: schedule, now: try ClassTeams(gradebook))
    }
    return try lines + GroupDecisions(self).missed(by: after, since: before).map { "\(file.path): \($0)" }
  }
}
