/// A node of a system that experiments are made on: it has no clients but other nodes.
public protocol SystemNode: Node
where Request == NoOutput, Reply == NoOutput, Output == NoOutput, Status == NoStatus {}

extension SystemNode {
  @inlinable public var status: NoStatus { NoStatus() }

  @inlinable public mutating func handle(
    _ request: NoOutput, replyTo token: Token, _ context: inout Context<Self>
  ) {}
}
