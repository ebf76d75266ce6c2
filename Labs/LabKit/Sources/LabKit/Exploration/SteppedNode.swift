/// A node whose state and messages can be saved and put back without knowing their types.
protocol SteppedNode: AnyObject {
  var snapshot: AnyHashable { get set }
  /// Its whole log and status, as trace records.
  func allClaims() -> [UInt8]
  func takeMessage(from slot: Int32) -> AnyHashable
  /// Returns a slot for one delivery.
  func store(_ message: AnyHashable) -> Int32?
}

extension LocalNode: SteppedNode {
  var snapshot: AnyHashable {
    get { AnyHashable(node) }
    set { node = newValue.base as? N ?? node }
  }

  func allClaims() -> [UInt8] {
    var (recorder, writer) = (ClaimRecorder(node: id.number), WireWriter())
    recorder.firstIndex = ClaimRecorder.unknownIndex
    recorder.record(&node, comparesWholeLog: true, into: &writer)
    return writer.bytes
  }

  func takeMessage(from slot: Int32) -> AnyHashable {
    messages.freeEmptied(slot)
    return AnyHashable(messages.message(slot, isLast: true))
  }

  func store(_ message: AnyHashable) -> Int32? {
    guard let message = message.base as? N.Message else { return nil }
    let slot = messages.store(message, kind: 0)
    // The handler takes the message out before another one is stored.
    messages.freeEmptied(slot)
    return slot
  }
}

extension HandlerReport.Problem {
  /// Finds a class instance in a state, which its copies would share.
  static func sharing(in value: Any, depth: Int = 0) -> Self? {
    let mirror = Mirror(reflecting: value)
    if mirror.displayStyle == .class { return .classInstance(type: "\(mirror.subjectType)") }
    guard depth < 16 else { return nil }
    for child in mirror.children {
      if let problem = sharing(in: child.value, depth: depth + 1) { return problem }
    }
    return nil
  }

  /// Finds a field that differs between two states that `==` calls equal.
  static func difference(between first: Any, and second: Any) -> Self? {
    let trees = [first, second].map { value in
      var reflector = ValueReflector()
      return reflector.tree(of: value, depth: 0)
    }
    return trees[0].edits(to: trees[1]).map { $0.keys.joined(separator: ".") }.min().map {
      .ignoredField(path: $0)
    }
  }
}
