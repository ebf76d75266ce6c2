import GRDB
import SharedRecords

extension CatchUpMarker {
  /// The stages that markers name, by the digest of the sources.
  static func all(in database: Database) throws -> [String: Set<String>] {
    let rows = try Row.fetchAll(
      database, sql: "SELECT digest, path FROM sourceFile WHERE instr(path, ?)", arguments: [prefix])
    return rows.reduce(into: [:]) { stages, row in
      stages[row[0], default: []].formUnion(Self.stages(ofPath: row[1]))
    }
  }
}
