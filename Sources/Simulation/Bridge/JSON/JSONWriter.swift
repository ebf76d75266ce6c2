/// Writes JSON without spaces.
package struct JSONWriter {
  package var bytes: [UInt8] = []

  package init() {}

  mutating func literal(_ text: StaticString) {
    bytes.append(contentsOf: UnsafeBufferPointer(start: text.utf8Start, count: text.utf8CodeUnitCount))
  }

  /// Writes a comma, unless the array or object has only just begun.
  mutating func separate() {
    if bytes.last != UInt8(ascii: "["), bytes.last != UInt8(ascii: "{") { bytes.append(UInt8(ascii: ",")) }
  }

  mutating func key(_ name: String) {
    separate()
    string(name.utf8)
    bytes.append(UInt8(ascii: ":"))
  }

  /// Escapes only what JSON requires, which is all that the Go library reads.
  mutating func string(_ text: some Sequence<UInt8>) {
    bytes.append(UInt8(ascii: "\""))
    for byte in text {
      if byte < UInt8(ascii: " ") {
        bytes += ((byte < 16 ? "\\u000" : "\\u00") + String(byte, radix: 16)).utf8
        continue
      }
      if byte == UInt8(ascii: "\"") || byte == UInt8(ascii: "\\") { bytes.append(UInt8(ascii: "\\")) }
      bytes.append(byte)
    }
    bytes.append(UInt8(ascii: "\""))
  }

  mutating func digits(_ value: UInt64) {
    withUnsafeTemporaryAllocation(of: UInt8.self, capacity: 20) { digits in
      var start = digits.count
      var rest = value
      repeat {
        start -= 1
        digits[start] = UInt8(ascii: "0") + UInt8(rest % 10)
        rest /= 10
      } while rest > 0
      bytes.append(contentsOf: UnsafeBufferPointer(rebasing: digits[start...]))
    }
  }

  mutating func integer(_ value: Int) {
    if value < 0 { literal("-") }
    digits(UInt64(value.magnitude))
  }

  /// As a string, because many JSON libraries read numbers exactly only up to 2^53.
  mutating func unsigned(_ value: UInt64) {
    literal("\"")
    digits(value)
    literal("\"")
  }

  mutating func milliseconds(fromMicroseconds value: Int) {
    if value < 0 { literal("-") }
    digits(UInt64(value.magnitude / 1_000))
    let point = bytes.count
    digits(UInt64(1_000 + value.magnitude % 1_000))
    bytes[point] = UInt8(ascii: ".")
  }

  mutating func node(_ number: Int) {
    literal("\"n")
    integer(number)
    literal("\"")
  }

  mutating func base64(_ data: ArraySlice<UInt8>) {
    literal("\"")
    Base64.encode(data, into: &bytes)
    literal("\"")
  }
}
