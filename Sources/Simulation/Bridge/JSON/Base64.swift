/// RFC 4648's standard alphabet, with padding. Swift has it only in Foundation.
enum Base64 {
  private static let alphabet: [UInt8] = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)
  private static let padding: UInt8 = UInt8(ascii: "=")
  /// By byte, its position in the alphabet.
  private static let values: [Int?] = (0...UInt8.max).map(alphabet.firstIndex)

  static func encode(_ data: ArraySlice<UInt8>, into text: inout [UInt8]) {
    for start in stride(from: data.startIndex, to: data.endIndex, by: 3) {
      let count = min(3, data.endIndex - start)
      var bits = 0
      for position in 0..<count { bits |= Int(data[start + position]) << (16 - 8 * position) }
      for position in 0..<4 {
        text.append(position <= count ? alphabet[bits >> (18 - 6 * position) & 63] : padding)
      }
    }
  }

  static func decode(_ text: ArraySlice<UInt8>) -> [UInt8]? {
    guard text.count.isMultiple(of: 4) else { return nil }
    var data: [UInt8] = []
    var bits = 0
    var bitCount = 0
    for byte in text.dropLast(text.suffix(2).count { $0 == padding }) {
      guard let value = values[Int(byte)] else { return nil }
      bits = bits << 6 | value
      bitCount += 6
      guard bitCount >= 8 else { continue }
      bitCount -= 8
      data.append(UInt8(truncatingIfNeeded: bits >> bitCount))
    }
    return data
  }
}
