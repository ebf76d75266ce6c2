import GRDB
import SQLiteSupport
import TestSupport
import Testing

struct DurableDatabaseTests {
  @Test(arguments: [false, true])
  func `Every database gets the rollback journal and durable commits, and keeps what a log has`(hadLog: Bool)
    throws
  {
    let file = Samples.file()
    try DatabaseQueue(path: file).write {
      try $0.execute(sql: "CREATE TABLE t (a); INSERT INTO t VALUES (7)")
    }
    if hadLog { try ReleasedData.moveIntoLog(file) }
    let state = try DatabaseQueue.durable(at: file).read {
      try String.fetchOne(
        $0,
        sql:
          "SELECT journal_mode || ' ' || synchronous || ' ' || a FROM pragma_journal_mode, pragma_synchronous, t"
      )
    }
    #expect(state == "delete 3 7")
  }
}
