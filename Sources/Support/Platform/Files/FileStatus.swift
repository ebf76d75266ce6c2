import Glibc
import LinuxCalls

/// What the system knows about a file. Links are never followed.
package struct FileStatus {
  /// The type and the permissions, with the bits that tar, zip and git use too.
  package let mode: UInt32
  package let size: Int
  /// In seconds since 1970.
  package let modified: Int
  /// Whether it is a folder of the user that this process runs as.
  package let isOwnFolder: Bool

  /// Whether it is a folder, and not a link to one.
  package var isFolder: Bool { mode & S_IFMT == S_IFDIR }
  /// Whether it is a regular file, and not a link to one.
  package var isRegularFile: Bool { mode & S_IFMT == S_IFREG }

  package init(_ status: stat) {
    mode = status.st_mode
    size = Int(status.st_size)
    modified = status.st_mtim.tv_sec
    isOwnFolder = status.st_mode & S_IFMT == S_IFDIR && status.st_uid == geteuid()
  }

  package init(atPath path: String) throws(SystemError) {
    var status = stat()
    guard lstat(path, &status) == 0 else { throw .last }
    self.init(status)
  }
}

/// Operations on paths that Foundation lacks, or performs differently than the system.
package enum FileSystem {
  package static func isWritable(_ path: String) -> Bool { access(path, W_OK) == 0 }

  /// The absolute path without links; nil if nothing is there.
  package static func realPath(_ path: String) -> String? {
    guard let resolved = realpath(path, nil) else { return nil }
    defer { free(resolved) }
    return String(cString: resolved)
  }

  /// Whether the file system that holds a path is mounted with `noexec`.
  package static func forbidsPrograms(atPath path: String) -> Bool { lab_is_mounted_noexec(path) != 0 }

  /// Renames a file in one step, replacing the target.
  package static func rename(_ path: String, to target: String) throws(SystemError) {
    guard Glibc.rename(path, target) == 0 else { throw .last }
  }

  /// Creates a folder that only its owner can enter, unless something has that name already.
  package static func makePrivateFolder(_ path: String) { mkdir(path, 0o700) }

  /// Sets the modification time to now.
  package static func touch(_ path: String) { utimes(path, nil) }
}
