import LabKit
import Localization

// Translatable versions of LabKit's descriptions of calls and their replies.

extension CallerReply {
  var message: Text {
    switch self {
    case .inUse: "settings applied"
    case .answered(let answer): "\"\(answer)\""
    case .refused: "refused"
    case .failed: "failed"
    case .timedOut: "timed out"
    case .rejected: "rejected"
    }
  }
}

extension ProxyCall {
  var message: Text {
    let milliseconds =
      timeLeft.components.seconds * 1_000 + timeLeft.components.attoseconds / 1_000_000_000_000_000
    return switch repetition {
    case .freely: "\(question), \(milliseconds) ms left"
    case .withKey(let key): "\(question), \(milliseconds) ms left, key \(key)"
    case .never: "\(question), \(milliseconds) ms left, not repeatable"
    }
  }
}

extension ProxyReply {
  var message: Text {
    switch self {
    case .inUse: "settings applied"
    case .answered(let answer): "\"\(answer)\""
    case .refused: "refused"
    case .givenUp: "given up"
    case .overloaded: "overloaded"
    }
  }
}

extension ServiceNews {
  var message: Text {
    switch self {
    case .asked(let question): "receives \(question)"
    case .passed(let call): "receives \(call.message)"
    case .ended(let question, .answers): "answers \(question)"
    case .ended(let question, .refuses): "refuses \(question)"
    case .ended(let question, .fails): "fails \(question)"
    case .ended(let question, .isSilent): "ignores \(question)"
    case .ended(let question, .isBusy): "replies busy to \(question)"
    }
  }
}
