/// EDN values as a flat list, in which a collection is followed by its elements. A value is named by its index.
///
/// The storage is reused for each operation of a file, so reading one allocates nothing.
struct EDNTokens {
  enum Kind: UInt8 { case nothing, integer, string, keyword, atom, vector, set, map }

  struct Token {
    var kind: Kind
    /// An integer's value, the start of a word or string in `text`, or the index after a collection's last token.
    var payload: Int = 0
    /// The number of bytes in a word or string, or of elements in a collection.
    var count: Int = 0
  }

  var list: [Token] = []
  var text: [UInt8] = []

  mutating func removeAll() {
    list.removeAll(keepingCapacity: true)
    text.removeAll(keepingCapacity: true)
  }

  /// The index of the value that follows another.
  @inline(__always) func index(after index: Int) -> Int {
    switch list[index].kind {
    case .vector, .set, .map: list[index].payload
    default: index + 1
    }
  }

  /// Transforms each element of a collection.
  @inline(__always) func mapElements<Result, Failure>(
    of index: Int, _ transform: (Int) throws(Failure) -> Result
  ) throws(Failure) -> [Result] {
    var results: [Result] = []
    results.reserveCapacity(list[index].count)
    var element = index + 1
    while element < list[index].payload {
      results.append(try transform(element))
      element = self.index(after: element)
    }
    return results
  }

  func integer(at index: Int) -> Int? { list[index].kind == .integer ? list[index].payload : nil }

  /// The elements of a vector of integers, if none is below `minimum`.
  func integers(at index: Int, minimum: Int) -> [Int]? {
    guard list[index].kind == .vector else { return nil }
    let range = (index + 1)..<list[index].payload
    let numbers = [Int](unsafeUninitializedCapacity: range.count) { buffer, count in
      for element in range where list[element].kind == .integer && list[element].payload >= minimum {
        buffer.initializeElement(at: count, to: list[element].payload)
        count += 1
      }
    }
    return numbers.count == range.count ? numbers : nil
  }

  /// A keyword's name. JSON writes a keyword as a string, with or without its colon.
  func name(at index: Int) -> String? { nameRange(at: index).map(string) }

  /// Whether a value has a name, without creating a string.
  @inline(__always) func isName(_ name: StaticString, at index: Int) -> Bool {
    guard let range = nameRange(at: index), range.count == name.utf8CodeUnitCount else { return false }
    for offset in 0..<range.count where text[range.lowerBound + offset] != name.utf8Start[offset] {
      return false
    }
    return true
  }

  /// The value as a tree. Without an index, it is `nil`.
  func value(at index: Int?) -> EDN {
    guard let index else { return .nothing }
    let token = list[index]
    var content: String { string(in: token.payload..<(token.payload + token.count)) }
    return switch token.kind {
    case .nothing: .nothing
    case .integer: .integer(token.payload)
    case .string: .string(content)
    case .keyword: .keyword(content)
    case .atom: .atom(content)
    case .vector: .vector(mapElements(of: index) { value(at: $0) })
    case .set: .set(mapElements(of: index) { value(at: $0) })
    case .map: .map(mapElements(of: index) { value(at: $0) })
    }
  }

  @inline(__always) private func nameRange(at index: Int) -> Range<Int>? {
    let token = list[index]
    guard token.kind == .keyword || token.kind == .string else { return nil }
    let hasColon = token.kind == .string && token.count > 0 && text[token.payload] == UInt8(ascii: ":")
    return (token.payload + (hasColon ? 1 : 0))..<(token.payload + token.count)
  }

  private func string(in range: Range<Int>) -> String { String(decoding: text[range], as: UTF8.self) }
}
