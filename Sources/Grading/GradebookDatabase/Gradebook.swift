import Foundation
import GRDB
import Platform
import SQLiteSupport
import SQLiteURIs
import SharedRecords

/// A class's grades and what they rest on, in one SQLite file.
///
/// Nothing in it is ever overwritten; points are computed from what it holds. Several processes may use one file at once.
/// Every method that writes does so in one transaction: a process killed in it has done it, or has not.
public struct Gradebook: Sendable {
  let queue: DatabaseQueue
  /// Whether this is a copy of a file that cannot be written. A change to it would be lost without notice.
  private var isReadOnly = false
  public let file: String
  /// Who stands behind the changes that are made through this value.
  public let who: String

  /// Opens the gradebook, making one if there is none.
  ///
  /// Throws `GradebookError` if the file is damaged, newer than this program or not to be written; it is left untouched.
  ///
  /// - Parameters:
  ///   - who: Who stands in the log.
  ///   - waitingSeconds: How long to wait for another program that holds the file.
  public init(file: String, who: String = NSUserName(), waitingSeconds: Double = 15) throws {
    self.file = file
    self.who = who
    do {
      // Two processes that made the tables at once would each find those of the other in their way.
      queue = try FileLock.holding(file + ".lock") {
        if FileManager.default.fileExists(atPath: file) { try Self.inspect(file) }
        FileSystem.makePrivateFile(file)
        let queue = try DatabaseQueue.durable(at: file, waitingSeconds: waitingSeconds)
        // Asked again, for a file that only a writer can open could not be looked at before.
        if try queue.read(GradebookSchema.all.hasBeenSuperseded) { throw GradebookError.newer(file: file) }
        try GradebookSchema.all.migrate(queue)
        try queue.writeWithoutTransaction { database in
          if try Int.fetchOne(database, sql: "PRAGMA application_id") == 0 {
            try database.execute(sql: "PRAGMA application_id = \(GradebookSchema.applicationID)")
          }
        }
        return queue
      }
    } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }

  /// Opens a gradebook that is there already to look into it, wherever it lies: a folder that cannot be written will do.
  public init(reading file: String) throws {
    guard FileManager.default.fileExists(atPath: file) else { throw GradebookError.missing(file: file) }
    do {
      self = try Gradebook(file: file)
    } catch GradebookError.readOnly, GradebookError.full {
      self = try Gradebook(copying: file)
      isReadOnly = true
    }
  }

  /// Copies a gradebook into memory and migrates the copy. Changes never reach the file, which need not exist.
  public init(copying file: String) throws {
    self.file = file
    who = NSUserName()
    do {
      queue = try DatabaseQueue()
      if FileManager.default.fileExists(atPath: file) {
        let original = try Self.openReadOnly(file)
        try original.read { try Self.checkFormat($0, of: file) }
        try original.backup(to: queue)
      }
      try GradebookSchema.all.migrate(queue)
    } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }

  private static func openReadOnly(_ file: String) throws -> DatabaseQueue {
    var configuration = Configuration()
    configuration.readonly = true
    configuration.busyMode = .timeout(15)
    // Earlier releases used a write-ahead log, for which even a reader creates files unless the database is immutable.
    let header = try? FileHandle(forReadingAtPath: file)?.read(upToCount: 19)
    let usesLog = header?.last == 2
    let logBytes = (try? FileStatus(atPath: (FileSystem.realPath(file) ?? file) + "-wal").size) ?? 0
    let path = usesLog && logBytes == 0 ? URL(fileURLWithPath: file).absoluteString + "?immutable=1" : file
    return try DatabaseQueue(path: path, configuration: configuration)
  }

  private static func checkFormat(_ database: Database, of file: String) throws {
    if try GradebookSchema.all.hasBeenSuperseded(database) { throw GradebookError.newer(file: file) }
    // Whoever was killed while making one may have left the list of migrations alone.
    let tables = try Int.fetchOne(
      database, sql: "SELECT COUNT(*) FROM sqlite_master WHERE tbl_name <> 'grdb_migrations'")
    guard try tables == 0 || database.viewExists("countingAttempt") else {
      throw GradebookError.refused("\(file) is a database, but not a gradebook. Name another file.")
    }
  }

  /// Looks at a file that is there already without writing to it.
  private static func inspect(_ file: String) throws {
    let size = (try? FileManager.default.attributesOfItem(atPath: file)[.size] as? Int) ?? 0
    // SQLite writes its journal beside the file.
    let folder = file.parentPath
    for path in [file, folder.isEmpty ? "." : folder] where !FileSystem.isWritable(path) {
      throw GradebookError.readOnly(file: file)
    }
    guard size > 0 else { return }
    var configuration = Configuration()
    configuration.readonly = true
    configuration.busyMode = .timeout(15)
    do {
      try DatabaseQueue(path: file, configuration: configuration).read { try checkFormat($0, of: file) }
    } catch let error as DatabaseError
      where error.resultCode == .SQLITE_CANTOPEN || error.resultCode == .SQLITE_READONLY
    {
      // Changes that a killed process left half made are completed or taken back by a writer alone.
      // The file may be written, as was seen above, so that is what a reader's refusal means here.
    }
  }

  /// Reads all of the file and says what is wrong with it; nothing if all is well.
  public func faults() throws -> [String] {
    try read { database in
      let words = try String.fetchAll(database, sql: "PRAGMA integrity_check")
      let orphans = try Row.fetchAll(database, sql: "PRAGMA foreign_key_check").map {
        "a row of \($0[0] as String) refers to a missing row of \($0[2] as String)"
      }
      return (words == ["ok"] ? [] : words) + orphans
    }
  }

  // MARK: Reading and writing

  /// Makes a change, all of it or nothing.
  func write<Value>(_ body: (Database) throws -> Value) throws -> Value {
    guard !isReadOnly else { throw GradebookError.readOnly(file: file) }
    return try transaction(.immediate, body)
  }

  func read<Value>(_ body: (Database) throws -> Value) throws -> Value { try transaction(.deferred, body) }

  /// Makes several changes with one commit. Other threads and processes wait meanwhile, so `body` must be quick.
  package func inOneTransaction<Value>(_ body: () throws -> Value) throws -> Value {
    try write { _ in try body() }
  }

  /// Runs `body` in a new transaction, or in the one that this thread has open.
  func transaction<Value>(_ kind: Database.TransactionKind, _ body: (Database) throws -> Value) throws
    -> Value
  {
    do {
      return try queue.unsafeReentrantWrite { database in
        guard !database.isInsideTransaction else { return try body(database) }
        var results: [Value] = []
        try database.inTransaction(kind) {
          results = [try body(database)]
          return .commit
        }
        return results[0]
      }
    } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }

  static var nowMilliseconds: Int { Int((Date().timeIntervalSince1970 * 1_000).rounded()) }

  /// Writes down a change, and returns its number for the rows that it brings.
  @discardableResult
  func log(
    _ action: Change.Action, student: String? = nil, week: String? = nil, assignment: String? = nil,
    _ words: String,
    reason: String = "",
    in database: Database
  ) throws -> Int64 {
    try database.execute(
      sql: """
        INSERT INTO change (milliseconds, who, action, student, week, assignment, words, reason)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [Self.nowMilliseconds, who, action.rawValue, student, week, assignment, words, reason])
    return database.lastInsertedRowID
  }

  @discardableResult
  func log(
    _ action: Change.Action, student: String?, in scope: Scope, _ words: String, reason: String = "",
    in database: Database
  ) throws -> Int64 {
    try log(
      action, student: student, week: scope == .course ? nil : scope.week, assignment: scope.assignment,
      words,
      reason: reason, in: database)
  }
}
