import Foundation
import GradebookDatabase
import Intake
import Platform

/// The files that no output may replace: gradebooks, settings, rosters and submissions, by any path or link.
public struct ProtectedFiles {
  private struct Identity: Hashable {
    let device: Int
    let inode: Int

    /// The identity of what `path` leads to, after all links.
    init?(_ path: String) {
      guard let attributes = try? FileManager.default.attributesOfItem(atPath: path.resolvedPath),
        let device = attributes[.systemNumber] as? Int, let inode = attributes[.systemFileNumber] as? UInt64
      else { return nil }
      self.device = device
      self.inode = Int(truncatingIfNeeded: inode)
    }
  }

  /// What each protected file is. The gradebook's files are protected by path too, because some exist only at times.
  private var kindsByPath: [String: String] = [:]
  private var kindsByIdentity: [Identity: String] = [:]
  private var kindsByDigest: [String: String] = [:]

  /// Protects a gradebook, the settings beside it and the files that it has read.
  public init(of gradebook: Gradebook) throws {
    let settings = URL(fileURLWithPath: gradebook.file).deletingLastPathComponent().appendingPathComponent(
      SettingsFile.name)
    var own = [InputFile(path: settings.path, kind: "the course's settings")]
    for base in [gradebook.file, gradebook.file.resolvedPath] {
      own += ["", "-wal", "-shm", "-journal", ".lock"].map {
        InputFile(path: base + $0, kind: "the gradebook")
      }
    }
    for file in own { kindsByPath[file.path.resolvedPath] = file.kind }
    for input in try gradebook.inputs() + own {
      if let identity = Identity(input.path) { kindsByIdentity[identity] = input.kind }
      if !input.digest.isEmpty { kindsByDigest[input.digest] = input.kind }
    }
  }

  /// Writes a private `OutputFile`. Throws `GradebookError` if that would replace a protected file.
  package func write(_ data: Data, as kind: OutputKind, to path: String) throws {
    try check(path)
    try OutputFile(path, kind: kind).write(data, isPrivate: true)
  }

  /// Throws `GradebookError` if `path` is a protected file, or is inside a submission.
  public func check(_ path: String) throws {
    if let kind = kind(of: path) {
      throw GradebookError.refused("\(path) is \(kind), and is never overwritten. Name another file.")
    }
    var folder = URL(fileURLWithPath: path.resolvedPath)
    while folder.path != "/", FileManager.default.fileExists(atPath: path) {
      folder.deleteLastPathComponent()
      if Identity(folder.path).flatMap({ kindsByIdentity[$0] }) == InputFile.submission {
        throw GradebookError.refused(
          "\(path) is part of a submission, and is never overwritten. Name another file.")
      }
    }
  }

  private func kind(of path: String) -> String? {
    let resolved = path.resolvedPath
    if let kind = kindsByPath[resolved] ?? Identity(path).flatMap({ kindsByIdentity[$0] }) { return kind }
    // A roster from a platform has the columns of an export, and may have been moved.
    guard (try? FileStatus(atPath: resolved))?.isRegularFile == true,
      let content = try? InputData.contents(ofFile: resolved)
    else { return nil }
    return kindsByDigest[SHA256.hexadecimal(content)]
  }
}

extension String {
  /// This path from the root, with all links resolved.
  fileprivate var resolvedPath: String { URL(fileURLWithPath: absolutePath).resolvingSymlinksInPath().path }
}
