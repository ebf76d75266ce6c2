import Checkers
import LabKit
import Runner

/// How week 0's requests, replies and statuses are shown.
struct CafeDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    (try? CafeRequest(wireBytes: body)).map { RequestDescription($0.text, subjects: $0.subjects) }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? { try? CafeReply(wireBytes: body).text }

  func fieldNames(of node: Int, in program: String) -> [String] { CafeStatus.fieldNames }
}

extension CafeRequest {
  var subjects: [Subject] {
    switch self {
    case .echo(let text): [Subject(.value, text)]
    case .order(let item): [Subject(.order, item)]
    case .listOrders: []
    }
  }

  var text: Text {
    switch self {
    case .echo(let text): "echo \(text)"
    case .order(let item): "order \(item)"
    case .listOrders: "list the orders"
    }
  }
}

extension CafeReply {
  var text: Text {
    switch self {
    case .echoed(let text): "echo \(text)"
    case .confirmed(let number): "confirmed as number \(number)"
    case .orders(let items): "\(items)"
    }
  }
}
