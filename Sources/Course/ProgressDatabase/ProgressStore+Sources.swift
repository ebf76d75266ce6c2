import Foundation
import GRDB
import Platform
import SQLiteSupport

/// The history of the student's source files. Equal files and equal versions are stored once.
extension ProgressStore {
  /// The size to which the history is trimmed, after compression.
  package static let maxHistoryBytes: Int = 20_000_000
  /// About what a version's reference to a file takes, with its index.
  private static let bytesPerReference: Int = 64

  /// Stores a unit's files, by their paths, and returns the version's number.
  ///
  /// - Parameter limit: The size to trim the history to; nil to remove nothing.
  package func storeSources(
    _ files: [String: Data], week: String, isTested: Bool, trimmingTo limit: Int? = maxHistoryBytes
  ) throws -> Int64 {
    let digests = files.mapValues { SHA256.hexadecimal($0) }
    let manifest = digests.sorted { $0.key < $1.key }.map { "\($0.value)\($0.key)\0" }.joined()
    let digest = SHA256.hexadecimal(Data(manifest.utf8))
    return try write { database in
      let existing = try Int64.fetchOne(
        database, sql: "SELECT id FROM sourceVersion WHERE week = ? AND digest = ?",
        arguments: [week, digest])
      let version =
        try existing ?? Self.insertVersion(files, digests: digests, digest: digest, week, database)
      try database.execute(
        sql: """
          UPDATE sourceVersion SET storedMilliseconds = ?, wasTested = wasTested OR ?,
            recency = (SELECT MAX(recency) + 1 FROM sourceVersion) WHERE id = ?
          """, arguments: [Int(Date().timeIntervalSince1970 * 1_000), isTested, version])
      if existing == nil, let limit { try Self.trim(database, to: limit, keeping: version) }
      return version
    }
  }

  /// Records that something passed with a version, unless that has been removed since.
  package func record(_ pass: SourceVersion.Pass, version: Int64) throws {
    try write { database in
      try database.execute(
        sql: """
          DELETE FROM sourcePass WHERE version = :version AND stage = :stage;
          INSERT INTO sourcePass (version, stage, step) SELECT id, :stage, :step FROM sourceVersion WHERE id = :version
          """, arguments: ["version": version, "stage": pass.stage, "step": pass.step])
    }
  }

  /// Forgets that a whole stage passed with a version.
  package func removePass(ofStage stage: String, version: Int64) throws {
    try write { database in
      try database.execute(
        sql: "DELETE FROM sourcePass WHERE version = ? AND stage = ? AND step IS NULL",
        arguments: [version, stage])
    }
  }

  /// A unit's versions, the most recently stored first.
  package func sourceVersions(week: String) throws -> [SourceVersion] {
    try versions("WHERE week = ? ORDER BY recency DESC", [week])
  }

  /// The version with a number; nil if there is none.
  package func sourceVersion(_ number: Int64) throws -> SourceVersion? {
    try versions("WHERE id = ?", [number]).first
  }

  /// The version of a unit's latest pass. With a stage, it is the latest pass of that whole stage, or else of its steps.
  package func lastPassingVersion(week: String, stage: String? = nil) throws -> SourceVersion? {
    try versions(
      """
      WHERE id = (
        SELECT version FROM sourcePass JOIN sourceVersion ON sourceVersion.id = version
        WHERE week = ?1 AND stage = COALESCE(?2, stage)
        ORDER BY ?2 IS NOT NULL AND step IS NULL DESC, sourcePass.id DESC LIMIT 1)
      """, [week, stage]
    ).first
  }

  /// The size of each of a version's files, by its path.
  package func sourceSizes(of version: SourceVersion) throws -> [String: Int] {
    try rows("path, size", of: version).reduce(into: [:]) { $0[$1["path"]] = $1["size"] as Int }
  }

  /// The digest of each of a version's files, by its path.
  package func sourceDigests(of version: SourceVersion) throws -> [String: String] {
    try rows("path, digest", of: version).reduce(into: [:]) { $0[$1["path"]] = $1["digest"] as String }
  }

  /// A version's files, by their paths. Throws if one is not what was stored.
  package func sources(of version: SourceVersion) throws -> [String: Data] {
    try rows("*", of: version).reduce(into: [:]) { files, row in
      guard
        let content = SourceEncoding(rawValue: row["encoding"])?.unpack(row["content"], size: row["size"]),
        SHA256.hexadecimal(content) == row["digest"]
      else { throw RecordsError.damaged(file: file) }
      files[row["path"]] = content
    }
  }

  private func rows(_ columns: String, of version: SourceVersion) throws -> [Row] {
    try read { database in
      try Row.fetchAll(
        database, sql: "SELECT \(columns) FROM versionFile JOIN sourceFile ON id = file WHERE version = ?",
        arguments: [version.number])
    }
  }

  private func versions(_ condition: String, _ arguments: StatementArguments) throws -> [SourceVersion] {
    try read { database in
      let passes = try Dictionary(
        grouping: Row.fetchAll(database, sql: "SELECT * FROM sourcePass ORDER BY id")
      ) {
        $0["version"] as Int64
      }
      return try Row.fetchAll(database, sql: "SELECT * FROM sourceVersion " + condition, arguments: arguments)
        .map { row in
          SourceVersion(
            number: row["id"], week: row["week"], storedMilliseconds: row["storedMilliseconds"],
            wasTested: row["wasTested"],
            passes: passes[row["id"], default: []].map {
              SourceVersion.Pass(stage: $0["stage"], step: $0["step"])
            })
        }
    }
  }

  private static func insertVersion(
    _ files: [String: Data], digests: [String: String], digest: String, _ week: String, _ database: Database
  ) throws -> Int64 {
    try database.execute(
      sql: "INSERT INTO sourceVersion (week, digest) VALUES (?, ?)", arguments: [week, digest])
    let version = database.lastInsertedRowID
    let finding = try database.cachedStatement(sql: "SELECT id FROM sourceFile WHERE digest = ?")
    let linking = try database.cachedStatement(
      sql: "INSERT INTO versionFile (version, path, file) VALUES (?, ?, ?)")
    for (path, content) in files {
      let known = try Int64.fetchOne(finding, arguments: [digests[path]])
      if known == nil {
        let packed = SourceEncoding.pack(content)
        try database.execute(
          sql: "INSERT INTO sourceFile (digest, size, encoding, content) VALUES (?, ?, ?, ?)",
          arguments: [digests[path], content.count, packed.encoding.rawValue, packed.content])
      }
      try linking.execute(arguments: [version, path, known ?? database.lastInsertedRowID])
    }
    return version
  }

  /// Removes the oldest versions: those without a pass, then those with only steps, then those with a stage. The latest
  /// pass of each stage goes last.
  private static func trim(_ database: Database, to limit: Int, keeping newest: Int64) throws {
    let size = """
      SELECT (SELECT TOTAL(LENGTH(content)) FROM sourceFile) + \(bytesPerReference) * (SELECT COUNT(*) FROM versionFile)
      """
    let leastValuable = """
      SELECT id FROM sourceVersion WHERE id <> ? ORDER BY
        id IN (SELECT version FROM sourcePass WHERE id IN (SELECT MAX(id) FROM sourcePass GROUP BY stage, step IS NULL)),
        id IN (SELECT version FROM sourcePass WHERE step IS NULL), id IN (SELECT version FROM sourcePass), recency
      LIMIT 1
      """
    while try Int.fetchOne(database, sql: size) ?? 0 > limit,
      let version = try Int64.fetchOne(database, sql: leastValuable, arguments: [newest])
    {
      try database.execute(
        sql: """
          DELETE FROM sourceVersion WHERE id = ?;
          DELETE FROM sourceFile WHERE NOT EXISTS (SELECT 1 FROM versionFile WHERE file = sourceFile.id)
          """, arguments: [version])
    }
  }
}
