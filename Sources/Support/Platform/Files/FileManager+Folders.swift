import Foundation

extension FileManager {
  /// Creates a folder and its parents, and removes whatever had that path.
  package func makeEmptyFolder(at folder: URL) throws {
    try? removeItem(at: folder)
    try createDirectory(at: folder, withIntermediateDirectories: true)
  }

  /// Copies a file, or a folder without the build products in it. A missing source is skipped.
  package func copySources(at source: URL, to target: URL) throws {
    var isFolder: ObjCBool = false
    guard fileExists(atPath: source.path, isDirectory: &isFolder) else { return }
    guard isFolder.boolValue else {
      try createDirectory(at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
      return try copyItem(at: source, to: target)
    }
    try createDirectory(at: target, withIntermediateDirectories: true)
    for name in try contentsOfDirectory(atPath: source.path) where ![".build", "__pycache__"].contains(name) {
      try copySources(at: source.appendingPathComponent(name), to: target.appendingPathComponent(name))
    }
  }
}
