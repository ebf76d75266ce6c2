import Foundation
import GRDB

extension DatabaseError {
  /// Whether the cause is a full disk or quota, which SQLite often reports as an I/O error.
  package func isOfFullDisk(at file: String) -> Bool {
    if resultCode == .SQLITE_FULL || extendedResultCode == .SQLITE_IOERR_WRITE { return true }
    guard resultCode == .SQLITE_IOERR || resultCode == .SQLITE_CANTOPEN else { return false }
    let folder = URL(fileURLWithPath: file).deletingLastPathComponent().path
    let free = (try? FileManager.default.attributesOfFileSystem(forPath: folder))?[.systemFreeSize] as? UInt64
    return free.map { $0 < 1 << 16 } ?? false
  }
}
