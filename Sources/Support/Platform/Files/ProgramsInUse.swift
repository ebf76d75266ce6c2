import Foundation
import Glibc
import Synchronization

/// Built programs that some process may still start: a soak, or a live cluster whose nodes come back. Others build meanwhile,
/// and remove old ones.
package enum ProgramsInUse {
  /// The program that this process took last from each folder, as an open file whose lock tells the others.
  private static let taken = Mutex<[String: Int32]>([:])

  /// The program's path, or nil if it is not there. It stays until this process ends, or takes another one of that kind from its folder.
  package static func take(_ program: URL, as kind: String = "") -> String? {
    let file = open(program.path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { return nil }
    // Who is removing it has the lock for a moment, and then it is gone.
    while flock(file, LOCK_SH) != 0 && errno == EINTR {}
    guard FileManager.default.fileExists(atPath: program.path) else {
      close(file)
      return nil
    }
    let folder = program.deletingLastPathComponent().path
    let before = taken.withLock { $0.updateValue(file, forKey: "\(folder) \(kind)") }
    if let before { close(before) }
    return program.path
  }

  /// Removes a program unless some process may still start it. True if it is gone.
  package static func remove(_ program: URL) -> Bool {
    let file = open(program.path, O_RDONLY | O_CLOEXEC)
    guard file >= 0 else { return false }
    defer { close(file) }
    if flock(file, LOCK_EX | LOCK_NB) != 0 && errno == EWOULDBLOCK { return false }
    return unlink(program.path) == 0
  }
}
