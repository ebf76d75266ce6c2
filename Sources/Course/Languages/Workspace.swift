import Foundation
import Platform

/// A course folder as a build sees it: a folder per week, and `.lab` for the libraries and the built programs.
public protocol Workspace: Sendable {
  /// The folder itself.
  var folder: URL { get }
}

extension Workspace {
  /// The folder `.lab`, which belongs to `lab`.
  public var hidden: URL { folder.appendingPathComponent(".lab") }

  /// The folder of a week.
  public func folder(of week: some WeekPackage) -> URL { folder.appendingPathComponent(week.week) }

  /// Makes sure that a folder in `.lab` was written for this `version`. It is replaced whole or not at all.
  func refresh(
    _ target: URL, version: String, isForced: Bool = false, write: (_ emptyFolder: URL) throws -> Void
  ) throws {
    let files = FileManager.default
    func stamp(in folder: URL) -> URL { folder.appendingPathComponent(".version") }
    /// With the files' names and sizes, so that a deleted or truncated one is restored.
    func state(of folder: URL) throws -> Data {
      let sizes = try SourceFiles.all(in: folder).map {
        "\($0) \(try FileStatus(atPath: folder.path + "/" + $0).size)"
      }
      return Data(([version] + sizes).joined(separator: "\n").utf8)
    }
    var isCurrent: Bool {
      !isForced && (try? Data(contentsOf: stamp(in: target)) == state(of: target)) == true
    }
    guard !isCurrent else { return }
    let lock: OpenFile
    do { lock = try FileLock.acquire(hidden.appendingPathComponent("support.lock").path) } catch {
      throw NotWritable(path: hidden.path, reason: Text(describing: error))
    }
    defer { lock.close() }
    guard !isCurrent else { return }
    let draft = hidden.appendingPathComponent(target.lastPathComponent + ".partial")
    try NotWritable.writing(draft) { try files.makeEmptyFolder(at: draft) }
    try write(draft)
    try NotWritable.writing(target) {
      try state(of: draft).write(to: stamp(in: draft))
      try? files.removeItem(at: target)
      try files.moveItem(at: draft, to: target)
    }
  }
}
