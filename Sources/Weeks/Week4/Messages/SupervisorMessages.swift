import LabKit
import Localization

// Translatable versions of LabKit's descriptions of upgrades, suspicions and numbers.

extension UpgradeRequest {
  var message: Text { "upgrade all to version \(version)" }
}

extension Upgraded {
  var message: Text { "upgraded" }
}

extension Suspicion {
  var message: Text {
    switch self {
    case .suspected(let node): "suspects \(node)"
    case .trusted(let node): "trusts \(node)"
    }
  }
}

extension NumberRequest {
  var message: Text { "next number" }
}

extension NumberReply {
  var message: Text {
    switch self {
    case .number(let number): "number \(number)"
    case .elsewhere: "ask another instance"
    }
  }
}
