import Foundation

/// A file that the user names. It replaces only an empty file or one of its own kind, so that a mistyped name destroys nothing.
package struct OutputFile {
  private let path: String

  /// Checks the path, before the work that fills the file. Links are followed.
  ///
  /// - Parameter option: What errors name as the source of the path.
  package init(_ path: String, kind: OutputKind, option: String? = nil) throws(UsageError) {
    self.path = path
    let source = Text(verbatim: option.map { $0 + ": " } ?? "")
    let folder = URL(fileURLWithPath: path).deletingLastPathComponent().path
    guard !FileManager.default.fileExists(atPath: path + "/."), FileSystem.isWritable(folder + "/.") else {
      throw UsageError(source + "cannot write \(path). Name a file in a folder that exists")
    }
    guard let target = FileSystem.realPath(path), let status = try? FileStatus(atPath: target) else { return }
    guard status.isRegularFile, status.size == 0 || kind.matches(target) else {
      throw UsageError(
        source + "\(path) is another kind of file, and is never overwritten. Name another file.")
    }
  }

  /// Replaces the file atomically.
  package func write(_ text: String) throws { try write(Data(text.utf8)) }

  /// Replaces the file atomically. Only its owner can read a private one.
  package func write(_ data: Data, isPrivate: Bool = false) throws {
    let url = URL(fileURLWithPath: path)
    try NotWritable.writing(url) {
      if isPrivate { try data.writePrivately(to: url) } else { try data.write(to: url, options: .atomic) }
    }
  }
}
