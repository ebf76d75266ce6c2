import Foundation

extension String {
  /// This path without its last component; empty for a bare name.
  package var parentPath: String {
    // Foundation traps on a relative path of one character.
    let isBareName = !isEmpty && !hasPrefix("/") && utf8.split(separator: UInt8(ascii: "/")).count == 1
    return isBareName ? "" : (self as NSString).deletingLastPathComponent
  }

  /// This path from the root, with the links resolved that lead to its folder.
  package var absolutePath: String {
    let (folder, name) = (parentPath, (self as NSString).lastPathComponent)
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
