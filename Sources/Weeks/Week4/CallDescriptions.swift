import Localization
import Runner

/// How week 4's requests, replies, outputs and statuses are shown.
struct CallDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    CallWords.request(body).map { RequestDescription($0, subjects: CallWords.subjects(ofRequest: body)) }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? { CallWords.reply(body) }

  func output(_ body: [UInt8]) -> Text? { CallWords.output(body) }

  func fieldNames(of node: Int, in program: String) -> [String] {
    CallWords.fieldNames(of: node, in: program)
  }
}
