import Foundation
import GradebookDatabase
import Intake
import Languages
import Platform
import Rosters
import Submissions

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

  /// Writes a private file atomically. Throws `GradebookError` if that would replace a protected file, or one of another kind.
  public func write(_ data: Data, to path: String) throws {
    try check(path)
    guard EarlierOutput.at(path, mayBeReplacedBy: data) else {
      throw GradebookError.refused(
        "\(path) is another kind of file, and is never overwritten. Name another file.")
    }
    do { try data.writePrivately(to: URL(fileURLWithPath: path)) } catch {
      throw GradebookError.refused("cannot write \(path): \(error.localizedDescription)")
    }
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
    guard
      (try? FileManager.default.attributesOfItem(atPath: resolved))?[.type] as? FileAttributeType
        == .typeRegular,
      let file = FileHandle(forReadingAtPath: resolved)
    else { return nil }
    defer { try? file.close() }
    // These checks also cover other classes' files, and those read before the gradebook remembered its inputs.
    if (resolved as NSString).lastPathComponent == SettingsFile.name { return "a course's settings" }
    if (resolved as NSString).lastPathComponent == PrivateScenarios.fileName {
      return "a course's private scenarios"
    }
    if (resolved as NSString).lastPathComponent == GradescopeExport.fileName { return InputFile.times }
    if ProgrammingLanguages.of(source: resolved) != nil { return "source code" }
    if FeedbackUpload.wrote(file) { return nil }
    if (try? ArchiveFormat(of: OpenFile(file.fileDescriptor))) != nil { return "an archive or a workbook" }
    if (try? file.read(upToCount: 16)) == Data("SQLite format 3\0".utf8) { return "a database" }
    guard let content = try? InputData.contents(ofFile: resolved) else { return nil }
    return kindsByDigest[SHA256.hexadecimal(content)] ?? (Self.isRoster(content) ? InputFile.roster : nil)
  }

  /// Whether a table lists students and is not one of `lab`'s exports, which a newer export may replace.
  private static func isRoster(_ content: Data) -> Bool {
    content.first != UInt8(ascii: "{") && (try? Roster(content, name: "")) != nil
      && !EarlierOutput.isExportedTable(content)
  }
}

extension String {
  /// This path from the root, with all links resolved.
  fileprivate var resolvedPath: String { URL(fileURLWithPath: absolutePath).resolvingSymlinksInPath().path }
}
