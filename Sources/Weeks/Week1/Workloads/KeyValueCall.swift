import LabKit
import Workloads

/// An operation of the key-value service, and how far its client is with it.
struct KeyValueCall {
  let request: KeyValueRequest
  /// Its index in the history.
  let index: Int
  /// When its client gives up.
  var deadlineMilliseconds: Int = .max
  /// When its client sends it again, if it has no result by then.
  var retryMilliseconds: Int = .max
  /// The client's latest attempt, unless that was refused.
  var latest: SentRequest?
  /// How often the client has sent it, without the network's duplicates.
  var tries: Int = 0
  /// Whether the client may do without it, if it is told that it will not take effect.
  var isDispensable: Bool = false

  var isRead: Bool { if case .get = request.operation { true } else { false } }
}
