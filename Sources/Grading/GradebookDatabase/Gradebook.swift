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
  let pool: any DatabaseWriter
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
    var configuration = Configuration()
    configuration.busyMode = .timeout(waitingSeconds)
    configuration.foreignKeysEnabled = true
    do {
      // Two processes that made the tables at once would each find those of the other in their way.
      pool = try FileLock.holding(file + ".lock") {
        if FileManager.default.fileExists(atPath: file) { try Self.inspect(file) }
        FileSystem.makePrivateFile(file)
        let pool = try JournalMode(for: file).open(file, configuration: configuration)
        // Asked again, for a file that only a writer can open could not be looked at before.
        if try pool.read(GradebookSchema.all.hasBeenSuperseded) { throw GradebookError.newer(file: file) }
        try GradebookSchema.all.migrate(pool)
        try pool.writeWithoutTransaction { database in
          if try Int.fetchOne(database, sql: "PRAGMA application_id") == 0 {
            try database.execute(sql: "PRAGMA application_id = \(GradebookSchema.applicationID)")
          }
          if Self.hasChangesInLog(file) { database.emptyWriteAheadLog() }
        }
        return pool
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
      pool = try DatabaseQueue()
      if FileManager.default.fileExists(atPath: file) {
        let original = try Self.openReadOnly(file)
        try original.read { try Self.checkFormat($0, of: file) }
        try original.backup(to: pool)
      }
      try GradebookSchema.all.migrate(pool)
    } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }

  private static func openReadOnly(_ file: String) throws -> DatabaseQueue {
    var configuration = Configuration()
    configuration.readonly = true
    configuration.busyMode = .timeout(15)
    // Without a log or journal the file is complete. Opening it as immutable creates no files beside it.
    let isComplete = ["-wal", "-journal"].allSatisfy {
      ((try? FileManager.default.attributesOfItem(atPath: file + $0)[.size] as? Int) ?? 0) == 0
    }
    // Another process that has the file open may write to it at any moment.
    // Its log's index then has at least 32 KiB. A shorter one is left by a failed attempt on a full disk.
    let indexBytes = (try? FileStatus(atPath: file + "-shm").size) ?? 0
    let mayBeInUse = indexBytes >= 32_768 && FileSystem.isWritable(file + "-shm")
    let path = isComplete && !mayBeInUse ? URL(fileURLWithPath: file).absoluteString + "?immutable=1" : file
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
    // SQLite writes its log beside the file, and even a reader makes files there.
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
  ///
  /// - Parameter isDurable: whether it must outlive a loss of power, which costs a wait for the disk. What can be made
  ///   anew need not; it does all the same as soon as anything after it does.
  func write<Value>(isDurable: Bool = true, _ body: (Database) throws -> Value) throws -> Value {
    guard !isReadOnly else { throw GradebookError.readOnly(file: file) }
    do {
      return try pool.writeWithoutTransaction { database in
        try database.execute(sql: "PRAGMA synchronous = \(isDurable ? "FULL" : "NORMAL")")
        var result: Value?
        try database.inTransaction(.immediate) {
          result = try body(database)
          return .commit
        }
        if !Self.defersCheckpoints { database.emptyWriteAheadLog() }
        guard let result else { throw GradebookError.unreachable(file: file, reason: "nothing was written") }
        return result
      }
    } catch let error as DatabaseError {
      throw GradebookError(error, file: file)
    }
  }

  func read<Value>(_ body: (Database) throws -> Value) throws -> Value {
    do { return try pool.read(body) } catch let error as DatabaseError {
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
