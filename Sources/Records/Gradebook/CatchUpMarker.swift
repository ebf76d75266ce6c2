import GRDB

/// The source file whose name says that a week's code was provided up to a stage: `Sources/Raft/catch_up_1B.swift`.
///
/// It is among the graded sources, so it is part of their digest and survives every way of submitting them.
package enum CatchUpMarker {
  private static let prefix: String = "catch_up_"

  /// The file's name without its extension.
  package static func name(through stage: String) -> String { prefix + stage }

  /// The stage that a marker names; nil for any other file.
  package static func stage(ofPath path: String) -> String? {
    guard let name = path.split(separator: "/").last, name.hasPrefix(prefix) else { return nil }
    return String(name.dropFirst(prefix.count).prefix { $0 != "." })
  }

  /// The stages that markers name, by the digest of the sources.
  static func all(in database: Database) throws -> [String: Set<String>] {
    let rows = try Row.fetchAll(
      database, sql: "SELECT digest, path FROM sourceFile WHERE instr(path, ?)", arguments: [prefix])
    return rows.reduce(into: [:]) { stages, row in
      if let stage = stage(ofPath: row[1]) { stages[row[0], default: []].insert(stage) }
    }
  }
}
