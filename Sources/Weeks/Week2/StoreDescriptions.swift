import Checkers
import LabKit
import Runner

/// How week 2's requests, replies, outputs and statuses are shown.
struct StoreDescriptions: TraceDescriptions {
  func request(_ body: [UInt8], in program: String) -> RequestDescription? {
    StoreWords.request(body).map { RequestDescription($0, subjects: subjects(of: body)) }
  }

  private func subjects(of body: [UInt8]) -> [Subject] {
    if let request = try? StoreRequest(wireBytes: body) { return request.subjects }
    if case .change(_, let added, let removed)? = try? CartRequest(wireBytes: body) {
      return (added + removed).map { Subject(.value, $0) }
    }
    switch try? PlacementRequest(wireBytes: body) {
    case .add(let node, _), .remove(let node): return [Subject(.member, node)]
    default: return []
    }
  }

  func reply(_ body: [UInt8], in program: String) -> Text? {
    // A cart reply has no tag, so only the program tells it from the others.
    program == "cart" ? (try? CartReply(wireBytes: body)).map(StoreWords.words) : StoreWords.reply(body)
  }

  func output(_ body: [UInt8]) -> Text? { StoreWords.output(body) }

  func fieldNames(of node: Int, in program: String) -> [String] { StoreStatus.fieldNames }
}

extension StoreRequest {
  /// The data that the request is about, the most specific first.
  var subjects: [Subject] {
    switch self {
    case .get(let key, _), .locate(let key): [Subject(.key, key)]
    case .put(let key, let version, _, _): [Subject(.value, version.write), Subject(.key, key)]
    case .view(let view): [Subject(.view, view.number)]
    }
  }
}
