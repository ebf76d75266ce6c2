/// A node's name in its cluster: `n1`, `n2`, … (numbers start at 1).
public struct NodeID: Hashable, Comparable, Codable, Sendable, CustomStringConvertible,
  ExpressibleByIntegerLiteral
{
  public var number: Int

  @inlinable public init(_ number: Int) { self.number = number }
  @inlinable public init(integerLiteral value: Int) { number = value }

  @inlinable public static func < (left: NodeID, right: NodeID) -> Bool { left.number < right.number }

  /// Differs from process to process whenever the standard library's hashes do.
  @usableFromInline static let salt = UInt64(truncatingIfNeeded: 0.hashValue)

  // What sets and dictionaries ask for. The standard hash withstands keys that an attacker has chosen, which the numbers of
  // nodes are not, and took 4 % of the engine's time in `labdev bench`.
  @inlinable public func _rawHashValue(seed: Int) -> Int {
    let key = Self.salt &+ UInt64(truncatingIfNeeded: seed)
    return Int(truncatingIfNeeded: Mixing.combine(key, UInt64(truncatingIfNeeded: number)))
  }

  public var description: String { "n\(number)" }

  public init(from decoder: any Decoder) throws {
    number = try decoder.singleValueContainer().decode(Int.self)
  }

  public func encode(to encoder: any Encoder) throws {
    var container = encoder.singleValueContainer()
    try container.encode(number)
  }
}
