import GRDB
import SharedRecords

extension Scope {
  /// Reads the columns `week`, `assignment` and `stages`.
  init(_ row: Row) {
    self.init(week: row["week"], assignment: row["assignment"], stages: Self.stages(in: row["stages"]))
  }

  /// The values of the columns `week`, `assignment` and `stages`.
  var columns: StatementArguments { [week, assignment, Self.column(for: stages)] }

  static func column(for stages: [String]?) -> String { stages?.joined(separator: " ") ?? "" }

  static func stages(in column: String) -> [String]? {
    column.isEmpty ? nil : column.split(separator: " ").map(String.init)
  }
}
