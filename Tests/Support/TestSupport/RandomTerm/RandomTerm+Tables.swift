import Decisions
import LabKit
import Platform
import Rosters

/// Draws rosters and tables of marks.
extension RandomTerm {
  mutating func newRoster(for assignment: Int?) -> Command {
    let teams = ids.map { _ in pick(["red", "red", "blue", "blue", "", "N/A"]) }
    model.teams.add(teams, for: assignment)
    let (text, name) = (
      "id,team\n" + zip(ids, teams).map { "\($0),\($1)\n" }.joined(), assignment.map { names[$0] }
    )
    let command = Command(description: "roster \(serial) \(teams) \(name ?? "")") { [term, serial] in
      try term.enrol(text, as: "teams\(serial).csv", for: name)
    }
    if assignment == nil { rosters.append(command) }
    return command
  }

  /// A table by team, or the last one by student with a few cells changed.
  mutating func markTable() throws -> Command {
    let values: [TermModel.Value] = [.excused, .points(0), .points(1_250), .points(2_000)]
    func text(_ value: TermModel.Value?) -> String {
      if case .points(let points) = value {
        Decimals.text(hundredths: points)
      } else {
        value == nil ? "" : "EX"
      }
    }
    let teams = model.teams.names[TermModel.report]
    var cells = markTables.last ?? [:]
    var table = "team,points\n"
    if teams.contains("red"), pick([true, false, false]) {
      let value = pick(values)
      cells = Dictionary(
        uniqueKeysWithValues: teams.indices.filter { teams[$0] == "red" }.map { ($0, value) })
      table += "red,\(text(value))\n"
    } else {
      cells[random.next(in: 0...4)] = pick(values)
      markTables.append(cells)
      table = "id,points\n" + ids.indices.map { "\(ids[$0]),\(text(cells[$0]))\n" }.joined()
    }
    model.importMarks(cells)
    try term.write(table, to: "marks.csv")
    return Command(description: "import \(table.split(separator: "\n"))") { [term] in
      var options = MarkSheet.Options()
      options.usesCurrentTeams = true
      return try term.change {
        _ = try $0.importMarks(from: term.path("marks.csv"), for: $0.assignment("report"), options: options)
      }
    }
  }
}
