/// A piece of data that a violation is about. A report follows it through the nodes' fields, disks and messages.
public struct Subject: Sendable, Hashable, Codable {
  /// What sort of data it is.
  public enum Kind: String, Sendable, Codable {
    /// A log entry, or a slot of an agreement protocol, by its index.
    case entry
    /// A lock, by the name of what it protects.
    case lock
    /// A client's request, by the identifier that the nodes see.
    case request
    /// A value that was written, or an element of one.
    case value
    case key, order, account, view, transaction, partition, group, member
  }

  /// What sort of data it is.
  public let kind: Kind
  /// The value as a node that stores it would print it, without quotes: "k3", "o14" or "7".
  public let name: String

  /// Creates a subject from the value that the nodes receive.
  public init(_ kind: Kind, _ value: some CustomStringConvertible) {
    self.kind = kind
    name = value.description
  }
}
