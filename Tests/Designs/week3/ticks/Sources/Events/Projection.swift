import LabKit

/// The balances of all accounts at a position of the store.
struct Projection: Hashable, Codable {
  struct Balance: Hashable, Codable {
    var cents: Int = 0
    var version: Int = 0
  }

  var position: Int = 0
  var balances: [String: Balance] = [:]

  var total: Int { balances.values.reduce(0) { $0 + $1.cents } }

  /// Applies the events that follow the position, and returns them.
  mutating func apply(_ events: [StoredEvent]) -> [StoredEvent] {
    let new = Array(events.drop { $0.position != position + 1 })
    for event in new {
      balances[event.account, default: Balance()].cents += event.record.cents
      balances[event.account]?.version = event.version
    }
    position += new.count
    return new
  }
}
