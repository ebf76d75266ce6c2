import LabKit
import Localization

/// A client's read or write of one of the keys that have a history.
struct StoreOperation {
  enum Kind {
    /// `overlaps` is how many replicas answer it; nil if it must know everything.
    case read(overlaps: Int?)
    /// Its index among the key's writes.
    case write(Int)
  }

  let kind: Kind
  let key: Int
  /// The request as it was sent.
  let body: StoreRequest
  /// The client's index.
  let sender: Int
}

/// The outcome of a request, as its client sees it.
enum StoreAnswer: Equatable {
  case found([StoreVersion])
  case stored
  case failed
  case unknown
  /// The node crashed before it answered.
  case none

  /// How a request that had to succeed in time went wrong; nil if it did not.
  func failure(afterMilliseconds elapsed: Int) -> Text? {
    switch self {
    case .found, .stored: elapsed <= StoreBounds.successMilliseconds ? nil : "it took \(elapsed) ms"
    case .failed: "the reply was \"failed\""
    case .unknown: "the reply was \"unknown\""
    case .none: "the node crashed before replying"
    }
  }
}
