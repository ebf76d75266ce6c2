import Foundation
import Glibc

/// Files that only their owner may read, whatever the umask is.
extension FileSystem {
  /// Creates an empty private file, unless something has that name already.
  package static func makePrivateFile(_ path: String) {
    // Closing a file that exists would release this process's SQLite locks on it.
    guard access(path, F_OK) != 0 else { return }
    let descriptor = open(path, O_WRONLY | O_CREAT | O_CLOEXEC, 0o600)
    if descriptor >= 0 { close(descriptor) }
  }

  /// Creates a private folder and its missing parents. A folder that exists keeps its permissions.
  package static func makePrivateFolderWithParents(_ path: String) throws {
    let folder = URL(fileURLWithPath: path)
    try FileManager.default.createDirectory(
      at: folder.deletingLastPathComponent(), withIntermediateDirectories: true)
    makePrivateFolder(path)
    // This throws the reason if the folder could not be created.
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  }

  /// Whether the permissions of what a path leads to let every account read it.
  package static func isReadableByEveryone(_ path: String) -> Bool {
    var status = stat()
    return stat(path, &status) == 0 && status.st_mode & S_IROTH != 0
  }

  /// Lets `fill` write a private temporary file, and then renames that to `file`.
  ///
  /// - Parameter isDurable: Whether the content reaches the disk before it replaces the file.
  package static func replacePrivately(_ file: URL, isDurable: Bool = false, fill: (URL) throws -> Void)
    throws
  {
    let draft = file.deletingLastPathComponent().appendingPathComponent(".lab-\(UUID())")
    makePrivateFile(draft.path)
    defer { unlink(draft.path) }
    try fill(draft)
    if isDurable {
      let handle = try FileHandle(forWritingTo: draft)
      try handle.synchronize()
      try handle.close()
    }
    guard Glibc.rename(draft.path, file.path) == 0 else {
      throw NSError(
        domain: NSPOSIXErrorDomain, code: Int(errno),
        userInfo: [NSLocalizedDescriptionKey: "\(SystemError.last)"])
    }
  }
}

extension Data {
  /// Replaces a file atomically with one that only its owner can read.
  package func writePrivately(to file: URL, isDurable: Bool = false) throws {
    try FileSystem.replacePrivately(file, isDurable: isDurable) { try write(to: $0) }
  }
}
