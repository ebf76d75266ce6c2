import Exports
import Foundation
import GradebookDatabase
import Intake
import Platform
import Rosters
import Submissions
import WorkshopDatabase

/// The server's files beside the gradebook: `join-codes.csv`, and `workshop/` with its database, uploads and catch-up code.
package struct WorkshopFolder: Sendable {
  /// The server's records.
  package let store: WorkshopStore
  /// The path of the table of codes.
  package let codesFile: String
  private let path: String

  /// Opens the folder, and creates it with its secrets if it is missing. Only its owner can enter it.
  package init(beside gradebook: Gradebook) throws {
    (path, codesFile) = (gradebook.pathBeside("workshop"), gradebook.pathBeside(IssuedCode.fileName))
    try NotWritable.writing(URL(fileURLWithPath: path)) { [path] in
      try FileManager.default.createDirectory(atPath: path, withIntermediateDirectories: true)
      try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
    }
    store = try WorkshopStore(file: path + "/workshop.sqlite")
    if try store.value(of: .boardToken) == nil { try replaceSharedSecrets() }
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

  /// Where an upload is kept for the instructor to read.
  func file(of upload: Upload) -> URL {
    URL(
      fileURLWithPath:
        "\(path)/uploads/\(upload.receipt.work)/\(upload.student.asFileName)/receipt-\(upload.receipt.number).tar.gz"
    )
  }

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

  // MARK: Codes

  /// Gives each student a code, and returns the room's code if the class has no roster.
  ///
  /// The table is written only when the codes have changed, so that an instructor's edits to it last.
  @discardableResult package func updateCodes(of students: [Student]) throws -> String? {
    let ids = Set(students.map(\.id))
    let known = Dictionary(try store.participants().map { ($0.student, $0) }) { $1 }
    let new = students.filter { known[$0.id] == nil }
    for student in new {
      guard let former = student.otherIDs[.former], !ids.contains(former), let participant = known[former]
      else {
        continue
      }
      try store.rename(participant, to: student.id)
    }
    if !new.isEmpty { try store.add(students: new.map(\.id)) }

    let participants =
      new.isEmpty ? known : Dictionary(try store.participants().map { ($0.student, $0) }) { $1 }
    var table = CommaSeparatedTable()
    table.add(["id", "name", "code"].map { .words($0) })
    for student in students {
      table.add([student.id, student.name, participants[student.id]?.code ?? ""].map { .words($0) })
    }
    let digest = Secrets.hash(table.text)
    if try store.value(of: .writtenCodes) != digest || !FileManager.default.fileExists(atPath: codesFile) {
      try writeCodes(table.text)
      try store.set(.writtenCodes, to: digest)
    }
    return try students.allSatisfy { participants[$0.id]?.isGuest == true } ? store.value(of: .roomCode) : nil
  }

  /// The file is made in the private folder, so that it is never readable for others.
  private func writeCodes(_ text: String) throws {
    let draft = URL(fileURLWithPath: "\(path)/codes-\(UUID())")
    defer { try? FileManager.default.removeItem(at: draft) }
    try NotWritable.writing(URL(fileURLWithPath: codesFile)) {
      // Excel needs the byte order mark to read names that are not ASCII.
      try Data(((text.allSatisfy(\.isASCII) ? "" : "\u{FEFF}") + text).utf8).write(to: draft)
      try FileManager.default.setAttributes([.posixPermissions: 0o600], ofItemAtPath: draft.path)
      try FileSystem.rename(draft.path, to: codesFile)
    }
  }
}
