/// A value with a simulated digital signature. Any node can forward it, and none can change it.
public struct Signed<Content: Hashable & Codable & Sendable>: Hashable, Codable, Sendable {
  /// What was signed.
  public let content: Content
  /// The node that is said to have signed it.
  public let signer: NodeID
  /// Whether `signer` really signed `content`. A faulty node can name any signer, but then this is false.
  public let isValid: Bool

  /// Creates a faulty node's signature, or a forgery. It is for the course's adversary and its tests.
  @_spi(Adversary) public init(_ content: Content, by signer: NodeID, isValid: Bool = true) {
    self.content = content
    self.signer = signer
    self.isValid = isValid
  }
}

extension Context {
  /// Signs a value with this node's private key.
  public func sign<Content>(_ content: Content) -> Signed<Content> { Signed(content, by: id) }
}
