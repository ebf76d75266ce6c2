/// A part of an answer that does not have its type.
package struct Mismatch: Error {
  package enum Problem {
    /// The type that is expected, and the value that is there.
    case wrongType(expected: String, seen: String)
    case missing(expected: String)
    /// An object has a key that its type lacks.
    case unknownKey(expected: String)
    /// The contract has no replies, or no outputs.
    case unused
  }

  private static let maxShownBytes: Int = 60

  /// "effects[0].reply.Echoed.text"
  package private(set) var path: String = ""
  package let problem: Problem

  init(_ problem: Problem) { self.problem = problem }

  init(_ value: JSON?, isNot expected: String) {
    guard let source = value?.source else {
      self.init(.missing(expected: expected))
      return
    }
    let start = String(decoding: source.prefix(Self.maxShownBytes), as: UTF8.self)
    self.init(.wrongType(expected: expected, seen: start + (source.count > Self.maxShownBytes ? "…" : "")))
  }

  /// The same mismatch, seen from the object that has it under a key.
  func under(_ key: String) -> Mismatch {
    var outer = self
    outer.path = key + (path.isEmpty || path.hasPrefix("[") ? "" : ".") + path
    return outer
  }

  /// The same mismatch, seen from the array that has it at an index.
  func under(_ index: Int) -> Mismatch { under("[\(index)]") }
}

extension JSON {
  /// Converts an object's member, and adds its key to the path of a mismatch.
  func read<Value>(_ key: String, as expected: @autoclosure () -> String, _ convert: (JSON) -> Value?)
    throws(Mismatch) -> Value
  {
    let member = self[key]
    guard let value = member.flatMap(convert) else { throw Mismatch(member, isNot: expected()).under(key) }
    return value
  }

  /// Throws unless it is an object with no other keys than these. A misspelt key would otherwise be ignored.
  func requireObject(keys: [String], _ expected: @autoclosure () -> String) throws(Mismatch) {
    guard kind == .object else { throw Mismatch(self, isNot: expected()) }
    for (key, _) in members where !keys.contains(where: key.equals) {
      throw Mismatch(.unknownKey(expected: expected())).under(key.string ?? "")
    }
  }

  /// Visits an array's elements, and adds the index to the path of a mismatch.
  func forEachElement(_ expected: @autoclosure () -> String, _ visit: (JSON) throws(Mismatch) -> Void)
    throws(Mismatch)
  {
    guard kind == .array else { throw Mismatch(self, isNot: expected()) }
    for (index, element) in parts.enumerated() {
      do { try visit(element) } catch { throw error.under(index) }
    }
  }

  /// The number of a node's name: 3 for "n3".
  var node: Int? {
    guard let name = stringBytes, name.first == UInt8(ascii: "n"),
      name.dropFirst().first != UInt8(ascii: "0"),
      let number = Int(decimal: name.dropFirst())
    else { return nil }
    return (1...64).contains(number) ? number : nil
  }

  var unsigned: UInt64? { stringBytes.flatMap { UInt64(decimal: $0) } }
}
