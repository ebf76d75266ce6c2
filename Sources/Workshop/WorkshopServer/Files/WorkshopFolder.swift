import Foundation
import GradebookDatabase
import Intake
import Platform
import Rosters
import Submissions

/// The server's files beside the gradebook: `join-codes.csv`, and `workshop/` with its database, uploads and catch-up code.
package struct WorkshopFolder: Sendable {
  /// The server's records.
  package let store: WorkshopStore
  /// The path of the table of codes.
  package let codesFile: String
  let path: String

  static let name: String = "workshop"
  static let databasePath: String = name + "/workshop.sqlite"

  /// Opens the folder, and creates it with its secrets if it is missing. Only its owner can enter it.
  package init(beside gradebook: Gradebook) throws {
    (path, codesFile) = (gradebook.pathBeside(Self.name), gradebook.pathBeside(IssuedCode.fileName))
    try NotWritable.writing(URL(fileURLWithPath: path)) { [path] in
      try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
    }
    store = try WorkshopStore(file: gradebook.pathBeside(Self.databasePath))
    if try store.value(of: .boardToken) == nil { try replaceSharedSecrets() }
  }

  /// Opens the folder if `lab serve` has run beside a gradebook.
  package static func existing(beside gradebook: Gradebook) throws -> WorkshopFolder? {
    exists(beside: gradebook.file) ? try WorkshopFolder(beside: gradebook) : nil
  }

  /// Whether `lab serve` has run beside a gradebook's file, which may be gone.
  package static func exists(beside file: String) -> Bool {
    FileManager.default.fileExists(atPath: file.absolutePath.parentPath + "/" + databasePath)
  }

  /// Whether a path leads into the folder.
  package static func contains(_ path: String, beside gradebook: Gradebook) -> Bool {
    guard let folder = FileSystem.realPath(gradebook.pathBeside(name)), let path = FileSystem.realPath(path)
    else { return false }
    return (path + "/").hasPrefix(folder + "/")
  }

  /// Replaces the addresses of the board and the projector, and the room's code.
  package func replaceSharedSecrets() throws {
    try store.set(.roomCode, to: Secrets.newCode())
    try store.set(.boardToken, to: Secrets.newToken())
  }

  /// The tokens of the two pages. The projector's does not reveal the board's, because the whole room may see it.
  package func pageTokens() throws -> (board: String, projector: String) {
    guard let board = try store.value(of: .boardToken) else {
      throw LabError("\(path) has lost the board's token")
    }
    return (board, String(Secrets.hash("projector " + board).prefix(32)))
  }

  /// Takes the lock that only one server can hold; nil if another has it.
  func lock() throws -> OpenFile? { try FileLock.acquireIfFree(path + "/server.lock") }

  // MARK: Catch-up code

  private var catchUpFolder: URL { URL(fileURLWithPath: path + "/catch-up") }

  /// Offers catch-up code to every participant, and returns the path of its file.
  package func handOut(_ code: CatchUpCode) throws -> String {
    let file = catchUpFolder.appendingPathComponent(code.name + ".tar.gz")
    try NotWritable.writing(file) {
      try FileManager.default.createDirectory(at: catchUpFolder, withIntermediateDirectories: true)
      try code.archive.write(to: file, options: .atomic)
    }
    return "\(path)/catch-up/\(file.lastPathComponent)"
  }

  /// The files that are handed out, by name.
  func catchUpFiles() -> [String: Data] {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: catchUpFolder.path)) ?? []
    return names.filter { $0.hasPrefix("catch-up-") && $0.hasSuffix(".tar.gz") }.reduce(into: [:]) {
      $0[$1] = try? Data(contentsOf: catchUpFolder.appendingPathComponent($1))
    }
  }

}
