extension String {
  /// As `components(separatedBy:)`, but it compares bytes, which is many times faster on a page.
  package func pieces(around separator: String) -> [String] {
    let pattern = Array(separator.utf8)
    var text = self
    return text.withUTF8 { bytes in
      var pieces: [String] = []
      var start = 0
      for index in bytes.indices where index >= start && bytes[index] == pattern.first {
        guard bytes[index...].starts(with: pattern) else { continue }
        pieces.append(String(decoding: bytes[start..<index], as: UTF8.self))
        start = index + pattern.count
      }
      return pieces + [String(decoding: bytes[start...], as: UTF8.self)]
    }
  }
}

extension Unicode.Scalar {
  /// Whether this is a precomposed Korean syllable.
  package var isHangul: Bool { (0xAC00...0xD7A3).contains(value) }
}
