import Foundation
import GRDB
import SQLiteSupport
import Testing

struct JournalModeTests {
  @Test func `NFS, SMB and Lustre get the rollback journal, and local disks the write-ahead log`() {
    for type: UInt32 in [0x6969, 0xFF53_4D42, 0x0BD0_0BD0] {
      #expect(JournalMode(fileSystemType: type) == .rollback)
    }
    for type: UInt32 in [0xEF53, 0x0102_1994, 0] {
      #expect(JournalMode(fileSystemType: type) == .writeAheadLog)
    }
  }

  @Test func `A database that moves to the network keeps its data, and never goes back to the log`() throws {
    let file = Samples.file()
    func mode(openedAs mode: JournalMode) throws -> String? {
      let database = try mode.open(file, configuration: Configuration())
      defer { try? database.close() }
      return try database.write {
        try $0.execute(sql: "CREATE TABLE IF NOT EXISTS t (a); INSERT INTO t VALUES (1)")
        return try String.fetchOne(
          $0, sql: "SELECT journal_mode || (SELECT COUNT(*) FROM t) FROM pragma_journal_mode")
      }
    }
    #expect(
      try [.writeAheadLog, .rollback, .writeAheadLog].map(mode(openedAs:)) == ["wal1", "delete2", "delete3"])
  }
}
