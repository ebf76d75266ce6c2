import Checkers
import LabKit
import Runner

/// How the elective's requests, replies, outputs and statuses are shown.
struct ByzantineDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    program == PBFTRun.program
      ? describe(try? AdversaryRequest<PBFTNumber, PBFTMessage>(wireBytes: body)) {
        RequestDescription("add \($0.value)", subjects: [Subject(.value, $0.value)])
      }
      : describe(try? AdversaryRequest<BroadcastValue, BroadcastMessage>(wireBytes: body)) {
        RequestDescription("broadcast \($0.id) = \($0.value)", subjects: [Subject(.request, $0.id)])
      }
  }

  private func describe<Request, Message>(
    _ request: AdversaryRequest<Request, Message>?, client: (Request) -> RequestDescription
  ) -> RequestDescription? {
    switch request {
    case nil: nil
    case .client(let request): client(request)
    case .corrupt: RequestDescription(byAdversary: "the adversary takes over")
    case .send(let message, let receivers):
      RequestDescription(
        byAdversary: "sends \(message.kind) to \(receivers.map(\.description).joined(separator: ", "))")
    }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? {
    (try? PBFTNumber(wireBytes: body)).map { "total \($0.value)" }
  }

  func isShown(output body: [UInt8]) -> Bool { body.first != Observation<NoOutput, NoMessage>.sentTag }

  func output(_ body: [UInt8]) -> Text? {
    let own = Array(body.dropFirst())
    if let delivered = try? BroadcastValue(wireBytes: own) {
      return "delivered \(delivered.id) = \(delivered.value)"
    }
    return (try? PBFTExecution(wireBytes: own)).map { "executed \($0.request) as s\($0.sequence)" }
  }

  func outputValue(_ body: [UInt8]) -> String? { output(body)?.english }

  func fieldNames(of node: Int, in program: String) -> [String] {
    program == PBFTRun.program ? PBFTStatus.fieldNames : []
  }
}
