import LabKit

/// Runs the handlers of provided nodes that are not part of LabKit.
final class ProvidedNodes {
  /// Takes a node and the frame of its event, and returns the frame of the result. By default, a handler has no effects.
  var handle: (Int, [UInt8]) throws -> [UInt8] = { _, _ in [HostAnswer.result.rawValue, 0, 0, 0] }
}

extension Trial {
  /// Sets what runs the handlers of an exercise's provided nodes.
  package func provideNodes(_ handle: @escaping (_ node: Int, _ event: [UInt8]) throws -> [UInt8]) {
    ((world as? TogetherWorld)?.provided ?? (world as? ApartWorld)?.provided)?.handle = handle
  }
}
