import LabKit

/// A linearizable put with its timestamp. The `WriteID` breaks ties, so any node can assign the counter.
struct Register: Hashable, Codable, Sendable {
  let counter: Int
  let version: StoreVersion

  func isNewer(than other: Register?) -> Bool {
    guard let other else { return true }
    return (counter, version.write) > (other.counter, other.version.write)
  }
}
