import Checkers
import LabKit
import Runner

/// How week 3's requests, replies, outputs and statuses are shown.
struct ServiceDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    ServiceWords.request(body).map { RequestDescription($0, subjects: subjects(of: body)) }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? { ServiceWords.reply(body) }

  func output(_ body: [UInt8]) -> Text? { ServiceWords.output(body) }

  func fieldNames(of node: Int, in program: String) -> [String] {
    ServiceWords.fieldNames(of: node, in: program)
  }

  private func subjects(of body: [UInt8]) -> [Subject] {
    let types: [any SubjectRequest.Type] = [
      LogRequest.self, OrderRequest.self, SagaRequest.self, Arrangement.self, DispatchRequest.self,
      CarrierRequest.self, AccountRequest.self,
    ]
    return types.compactMap { try? $0.init(wireBytes: body) }.first?.subjects ?? []
  }
}
