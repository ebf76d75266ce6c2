import Checkers
import SharedRecords

/// A stored result that may cite a requirement.
package protocol CitingRecord {
  /// The requirement's id.
  var requirementID: String? { get }
  /// What the run reported.
  var recordedMessage: Text? { get }
}

extension ScenarioRecord: CitingRecord {
  package var recordedMessage: Text? { message }
}

/// Records of earlier releases have no `requirementID`: only their message, "NAME: evidence", says what was violated.
extension CitingRecord {
  /// The requirement that was violated. For an old record, all that have the property's name.
  package func violated(among requirements: [Requirement], week: String) -> [Requirement] {
    if let cited = requirements.first(where: { $0.id == requirementID }) { return [cited] }
    guard let english = recordedMessage.map({ PropertyNames.of(week: week).updated($0.english) }) else {
      return []
    }
    let name = requirements.map(\.title.english).filter { english.hasPrefix($0 + ":") }.max {
      $0.count < $1.count
    }
    return requirements.filter { $0.title.english == name }
  }

  /// The message; in an old record, with the property's current name.
  package func currentMessage(week: String) -> Text? {
    guard requirementID == nil, let message = recordedMessage else { return recordedMessage }
    let updated = PropertyNames.of(week: week).updated(message.english)
    return updated == message.english ? message : Text(verbatim: updated)
  }

  /// The property's name as earlier releases derived it: the message up to its first colon.
  package var legacyPropertyName: String? {
    guard let english = recordedMessage?.english else { return nil }
    return english.firstIndex(of: ":").map { String(english[..<$0]) }
  }
}
