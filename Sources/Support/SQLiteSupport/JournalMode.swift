import Foundation
import GRDB
import Platform

/// How SQLite makes a database's transactions atomic.
package enum JournalMode: Sendable {
  /// The write-ahead log. Its index is shared memory, so all processes must be on one machine.
  case writeAheadLog
  /// The rollback journal, which needs only file locks and is therefore safe on a network file system.
  case rollback

  /// The `statfs` types of file systems that several machines can share: NFS, SMB, CIFS, SMB2, OpenAFS, kAFS, Ceph,
  /// Lustre, GPFS, BeeGFS, PanFS, GFS2, OCFS2, 9P, VirtualBox and FUSE (sshfs, GlusterFS, virtiofs).
  private static let sharedFileSystems: Set<UInt32> = [
    0x6969, 0x517B, 0xFF53_4D42, 0xFE53_4D42, 0x5346_414F, 0x6B41_4653, 0x00C3_6400, 0x0BD0_0BD0,
    0x4750_4653, 0x1983_0326, 0xAAD7_AAEA, 0x0116_1970, 0x7461_636F, 0x0102_1997, 0x786F_4256, 0x6573_5546,
  ]

  /// The mode that is safe on a file system of this `statfs` type.
  package init(fileSystemType: UInt32) {
    self = Self.sharedFileSystems.contains(fileSystemType) ? .rollback : .writeAheadLog
  }

  /// The mode that is safe where `file` is, or will be. `LAB_NETWORK_FILE_SYSTEM=1` forces the rollback journal.
  package init(for file: String) {
    guard ProcessInfo.processInfo.environment["LAB_NETWORK_FILE_SYSTEM"] != "1" else {
      self = .rollback
      return
    }
    let folder = URL(fileURLWithPath: file).resolvingSymlinksInPath().deletingLastPathComponent()
    self.init(fileSystemType: FileSystem.type(atPath: folder.path))
  }

  /// Opens a database for reading and writing, and converts it to the rollback journal if this mode requires that.
  ///
  /// A database that uses the rollback journal keeps it, because the file server sees a local disk where its clients see
  /// the network.
  package func open(_ file: String, configuration: Configuration) throws -> any DatabaseWriter {
    let queue = try DatabaseQueue(path: file, configuration: configuration)
    let keepsRollback = try queue.inDatabase { database in
      let usesLog = try String.fetchOne(database, sql: "PRAGMA journal_mode") == "wal"
      guard self == .rollback else {
        return try !usesLog && Int.fetchOne(database, sql: "PRAGMA page_count") != 0
      }
      if usesLog { try database.execute(sql: "PRAGMA journal_mode = DELETE") }
      return true
    }
    // The first connection stays open until the pool is, because closing the last one writes the log into the file.
    defer { withExtendedLifetime(queue) {} }
    return try keepsRollback ? queue : DatabasePool(path: file, configuration: configuration)
  }
}
