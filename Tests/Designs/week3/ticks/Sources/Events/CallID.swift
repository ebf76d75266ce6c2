import LabKit

extension Context {
  /// A random id, so that a reply to a previous incarnation matches no call of this one.
  mutating func newCallID() -> Int { random(in: 1...1 << 40) }
}
