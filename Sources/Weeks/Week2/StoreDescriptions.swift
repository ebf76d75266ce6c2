import LabKit
import Runner

/// How week 2's requests, replies, outputs and statuses are shown.
struct StoreDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    StoreWords.request(body).map { RequestDescription($0) }
  }

  func reply(_ body: [UInt8], in program: String) -> String? { StoreWords.reply(body) }

  func output(_ body: [UInt8]) -> String? { StoreWords.output(body) }

  func fieldNames(of node: Int, in program: String) -> [String] { StoreStatus.fieldNames }
}
