import Foundation
import Platform

extension Course {
  /// Makes sure that a folder in `.lab` was written for this `version`. It is replaced whole or not at all.
  func refresh(_ target: URL, version: String, write: (_ emptyFolder: URL) throws -> Void) throws {
    let files = FileManager.default
    func stamp(in folder: URL) -> URL { folder.appendingPathComponent(".version") }
    /// With the files' names and sizes, so that a deleted or truncated one is restored.
    func state(of folder: URL) throws -> Data {
      let sizes = try Self.sourceFiles(in: folder).map {
        "\($0) \(try FileStatus(atPath: folder.path + "/" + $0).size)"
      }
      return Data(([version] + sizes).joined(separator: "\n").utf8)
    }
    var isCurrent: Bool { (try? Data(contentsOf: stamp(in: target)) == state(of: target)) ?? false }
    guard !isCurrent else { return }
    let lock: OpenFile
    do { lock = try FileLock.acquire(hidden.appendingPathComponent("support.lock").path) } catch {
      throw CourseError.notWritable(path: hidden.path, reason: Text(describing: error))
    }
    defer { lock.close() }
    guard !isCurrent else { return }
    let draft = hidden.appendingPathComponent(target.lastPathComponent + ".partial")
    try Self.writing(draft) { try files.makeEmptyFolder(at: draft) }
    try write(draft)
    try Self.writing(target) {
      try state(of: draft).write(to: stamp(in: draft))
      try? files.removeItem(at: target)
      try files.moveItem(at: draft, to: target)
    }
  }
}
