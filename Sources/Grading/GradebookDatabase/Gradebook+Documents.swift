import GRDB

extension Gradebook {
  enum DocumentKind: String {
    case settings, stages
  }

  /// The number of a text that many attempts share, which is written at its first use.
  func document(_ text: String, kind: DocumentKind, in database: Database) throws -> Int64 {
    let find = "SELECT id FROM document WHERE kind = ? AND text = ?"
    if let id = try Int64.fetchOne(database, sql: find, arguments: [kind.rawValue, text]) { return id }
    let words = kind == .settings ? "other settings in use" : "the stages of a suite as they were graded"
    let change = try log(kind == .settings ? .settings : .documented, words, in: database)
    try database.execute(
      sql: "INSERT INTO document (change, kind, text) VALUES (?, ?, ?)",
      arguments: [change, kind.rawValue, text])
    return database.lastInsertedRowID
  }

  /// The settings file as it was last used; nil if none was.
  public func latestSettings() throws -> String? { try read(Self.latestSettings) }

  private static func latestSettings(in database: Database) throws -> String? {
    try String.fetchOne(
      database,
      sql: """
        SELECT text FROM document WHERE id = COALESCE(
          (SELECT document FROM settingsUse ORDER BY change DESC LIMIT 1),
          (SELECT settings FROM attempt ORDER BY id DESC LIMIT 1))
        """)
  }

  /// Every settings file that was ever used.
  public func allSettings() throws -> [String] {
    try read { try String.fetchAll($0, sql: "SELECT text FROM document WHERE kind = 'settings'") }
  }

  /// Records that other settings are in use.
  ///
  /// - Parameter renamed: The new names of the assignments that have kept their stages, by their former names.
  public func useSettings(_ text: String, renaming renamed: [String: String] = [:]) throws {
    try write { database in
      guard try Self.latestSettings(in: database) != text else { return }
      let document = try document(text, kind: .settings, in: database)
      let change = try log(.settings, "the settings changed", in: database)
      try database.execute(
        sql: "INSERT INTO settingsUse (change, document) VALUES (?, ?)", arguments: [change, document])
      for (old, new) in renamed.sorted(by: { $0.key < $1.key }) {
        let change = try log(.settings, "the assignment \(old) is now \(new)", in: database)
        try database.execute(
          sql: "INSERT INTO assignmentRenaming VALUES (?, ?, ?)", arguments: [change, old, new])
      }
    }
  }
}
