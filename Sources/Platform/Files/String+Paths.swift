import Foundation

extension String {
  /// This path from the root, with the links resolved that lead to its folder.
  package var absolutePath: String {
    let (folder, name) = ((self as NSString).deletingLastPathComponent, (self as NSString).lastPathComponent)
    let isOwnName = ![".", "..", "/", ""].contains(name)
    // Foundation drops ".." before it follows links, which can lead somewhere else than the system does.
    guard let resolved = FileSystem.realPath(isOwnName ? (folder.isEmpty ? "." : folder) : self) else {
      return URL(fileURLWithPath: self).standardizedFileURL.path
    }
    return isOwnName
      ? (resolved as NSString).appendingPathComponent(name) : resolved
  }

  /// This absolute path as it is typed in the current folder.
  package var pathFromCurrentFolder: String {
    let current = FileManager.default.currentDirectoryPath
    return self == current ? "." : hasPrefix(current + "/") ? String(dropFirst(current.count + 1)) : self
  }
}
