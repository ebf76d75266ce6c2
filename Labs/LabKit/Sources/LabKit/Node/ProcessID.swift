/// A process: a node from one start to its next crash.
///
/// A clock lives in memory, and a crash takes it away. One that began anew under the old name would count events twice, so
/// whoever comes back has a new name.
public struct ProcessID: Hashable, Comparable, Codable, Sendable, CustomStringConvertible {
  public let node: NodeID
  /// Counts the node's starts, from 1.
  public let boot: Int

  public init(node: NodeID, boot: Int = 1) {
    self.node = node
    self.boot = boot
  }

  public static func < (left: ProcessID, right: ProcessID) -> Bool {
    (left.node, left.boot) < (right.node, right.boot)
  }

  public var description: String { boot == 1 ? "\(node)" : "\(node)/\(boot)" }
}
