import Glibc

extension String {
  /// As `components(separatedBy:)` for an ASCII separator. Comparing bytes is much faster on a page of a megabyte.
  package func pieces(around separator: String) -> [String] {
    let length = separator.utf8.count
    return withCString { start in
      var pieces: [String] = []
      var rest = start
      while let found = UnsafePointer<CChar>(strstr(rest, separator)) {
        pieces.append(
          String(decoding: UnsafeRawBufferPointer(start: rest, count: found - rest), as: UTF8.self))
        rest = found + length
      }
      return pieces + [String(cString: rest)]
    }
  }
}
