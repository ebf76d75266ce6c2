import GRDB

/// A file that grades were computed from. No output may replace it.
public struct InputFile: Sendable, Hashable {
  /// The absolute path, with links resolved.
  public var path: String
  /// What it is, for messages: "a roster".
  public var kind: String
  /// The SHA-256 of a table, which identifies it after it has moved; empty for a submission.
  public var digest: String

  /// Creates an input that is not recorded yet.
  public init(path: String, kind: String, digest: String = "") {
    self.path = path
    self.kind = kind
    self.digest = digest
  }
}

extension Gradebook {
  /// Remembers files that were read.
  public func remember(_ inputs: [InputFile]) throws {
    try write { database in
      for input in inputs {
        try database.execute(
          sql: "INSERT OR IGNORE INTO inputFile (path, kind, digest) VALUES (?, ?, ?)",
          arguments: [input.path, input.kind, input.digest])
      }
    }
  }

  /// Every file that was read.
  public func inputs() throws -> [InputFile] {
    try read { database in
      try Row.fetchAll(database, sql: "SELECT path, kind, digest FROM inputFile").map {
        InputFile(path: $0[0], kind: $0[1], digest: $0[2])
      }
    }
  }
}
