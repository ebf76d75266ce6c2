import Foundation
import Platform

/// Reads a folder without following a link or opening anything but regular files.
struct FolderReader {
  /// - Parameter folder: An open folder; stays the caller's to close.
  static func read(_ folder: OpenFile, into intake: inout SubmissionIntake) throws(SubmissionRefusal) {
    try read(folder, at: "", into: &intake)
  }

  private static func read(
    _ folder: OpenFile, at path: String, into intake: inout SubmissionIntake
  ) throws(SubmissionRefusal) {
    let names = try SubmissionRefusal.reading("", folder.names)
    intake.expect(names.compactMap { try? EntryName(Array(path.utf8) + $0) })
    // Sorted, so that what is refused first does not depend on the disk.
    for bytes in names.sorted(by: { $0.lexicographicallyPrecedes($1) }) {
      let name = try EntryName(Array(path.utf8) + bytes)
      let status = try SubmissionRefusal.reading(name.path) { try folder.status(ofEntry: bytes) }
      let kind = EntryKind(mode: status.mode)
      let isWanted = try intake.begin(name, kind, size: kind == .file ? status.size : 0)
      guard isWanted || (kind == .folder && intake.skippedPart(of: name) == nil) else { continue }
      // Something else may have taken the name meanwhile: a link is refused here, and a pipe keeps nobody waiting.
      let entry = try SubmissionRefusal.reading(name.path) {
        try folder.open(entry: bytes, isFolder: kind == .folder)
      }
      defer { entry.close() }
      if kind == .folder {
        try read(entry, at: name.path + "/", into: &intake)
      } else {
        guard let opened = try? entry.status(), EntryKind(mode: opened.mode) == .file else {
          throw .unreadable(reason: "\(name.path) changed while it was being read")
        }
        try readFile(entry, into: &intake)
      }
    }
  }

  private static func readFile(
    _ file: OpenFile, into intake: inout SubmissionIntake
  ) throws(SubmissionRefusal) {
    let stream = FileStream(file)
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let count = try stream.fill(&buffer, count: buffer.count)
      if count == 0 { return intake.end() }
      try intake.append(buffer[..<count])
    }
  }
}

extension EntryKind {
  /// The bits of a mode that hold the type, the same in the system, in zip and in git.
  static let typeMask: UInt32 = 0o170000

  /// What the type in a file's mode says.
  init(mode: UInt32) {
    switch mode & Self.typeMask {
    case 0o100000: self = .file
    case 0o040000: self = .folder
    case 0o120000: self = .symbolicLink
    case 0o010000: self = .pipe
    case 0o060000, 0o020000: self = .device
    default: self = .other
    }
  }
}

extension SubmissionRefusal {
  /// Makes a system call. If it fails, the refusal names the path, if there is one, and what the system said.
  static func reading<Value>(_ path: String = "", _ call: () throws -> Value) throws(SubmissionRefusal)
    -> Value
  {
    do { return try call() } catch {
      throw .unreadable(reason: path.isEmpty ? Text(describing: error) : "\(path): \(error)")
    }
  }
}
