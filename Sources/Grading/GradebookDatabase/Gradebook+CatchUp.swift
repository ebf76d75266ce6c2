import GRDB
import SharedRecords

extension Gradebook {
  /// Records that the class can have the catch-up code of some stages.
  package func recordHandOut(of stages: [String], week: String) throws {
    try write { database in
      let known = try String.fetchSet(database, sql: "SELECT stage FROM handedOutStage")
      for stage in stages where !known.contains(stage) {
        let change = try log(.handedOut, week: week, "the catch-up code of \(stage)", in: database)
        try database.execute(sql: "INSERT INTO handedOutStage VALUES (?, ?)", arguments: [stage, change])
      }
    }
  }

  /// The stages whose catch-up code the class has: the instructor handed it out, or a submission has its marker.
  package func handedOutStages() throws -> Set<String> {
    try read { database in
      try String.fetchSet(database, sql: "SELECT stage FROM handedOutStage")
        .union(Self.catchUpStages(where: "1", [], in: database).values.joined())
    }
  }

  /// The stages that catch-up code solves, by the digest of the sources.
  ///
  /// - Parameter condition: Selects the digests.
  static func catchUpStages(where condition: String, _ arguments: StatementArguments, in database: Database)
    throws -> [String: Set<String>]
  {
    var stages: [String: Set<String>] = [:]
    let markers = "SELECT digest, path FROM sourceFile WHERE \(condition) AND instr(path, ?)"
    for row in try Row.fetchAll(database, sql: markers, arguments: arguments + [CatchUpMarker.prefix]) {
      stages[row[0], default: []].formUnion(CatchUpMarker.stages(ofPath: row[1]))
    }
    let copies = "SELECT digest, stage FROM copiedStage WHERE \(condition)"
    for row in try Row.fetchAll(database, sql: copies, arguments: arguments) {
      stages[row[0], default: []].insert(row[1])
    }
    return stages
  }
}
