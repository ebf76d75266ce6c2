import Kafka
import LabKit
import Synchronization
import Testing
import Week3

struct ShopLogTests {
  @Test(arguments: [true, false])
  func `An unanswered append is looked up, and an older equal record does not count`(arrives: Bool) async {
    let records = Mutex([LogRecord(offset: 0, key: "k", value: "v")])
    let log = ShopLog { request in
      records.withLock { records in
        if case .poll(_, let from, _) = request {
          return .records(Array(records[from...]), next: records.count)
        }
        records.append(LogRecord(offset: 1, key: "k", value: "from the order service"))
        if arrives { records.append(LogRecord(offset: 2, key: "k", value: "v")) }
        return nil
      }
    }
    guard
      case .unknown(let check) = await log.append(
        KafkaRecord(key: "k", value: "v"), to: "orders", partition: 0)
    else {
      Issue.record("the outcome cannot be known yet")
      return
    }
    switch await check() {
    case .stored(_, let offset): #expect(arrives && offset == 2)
    case .notStored: #expect(!arrives)
    case .unknown: Issue.record("the log answered every poll")
    }
  }
}
