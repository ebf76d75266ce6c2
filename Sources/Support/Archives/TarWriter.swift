import Foundation

/// Writes a tar archive (POSIX.1-2001) that depends on its files alone: no times, no owners.
package struct TarWriter {
  private(set) var bytes: [UInt8] = []

  package init() {}

  package mutating func add(_ path: String, _ content: Data) {
    let name = Array(path.utf8)
    if name.count > 100 {
      // "30 path=a/long/name", with its own length before it; a digit more may make it a digit longer.
      let rest = " path=".utf8 + name + "\n".utf8
      var length = rest.count + String(rest.count).count
      length = rest.count + String(length).count
      append("pax", type: "x", Array(String(length).utf8) + rest)
    }
    append(name.prefix(100), type: "0", content)
  }

  /// The whole archive, ended as it must be.
  package func finished() -> [UInt8] { bytes + [UInt8](repeating: 0, count: 1_024) }

  private mutating func append(_ name: String, type: Character, _ content: some Collection<UInt8>) {
    append(Array(name.utf8)[...], type: type, content)
  }

  private mutating func append(
    _ name: ArraySlice<UInt8>, type: Character, _ content: some Collection<UInt8>
  ) {
    var header = [UInt8](repeating: 0, count: 512)
    func put(_ text: some Sequence<UInt8>, at place: Int) {
      for (offset, byte) in text.enumerated() { header[place + offset] = byte }
    }
    func octal(_ number: Int, digits: Int) -> String {
      let text = String(number, radix: 8)
      return String(repeating: "0", count: max(0, digits - text.count)) + text
    }
    put(name, at: 0)
    put("0000644".utf8, at: 100)
    for place in [108, 116] { put("0000000".utf8, at: place) }
    put(octal(content.count, digits: 11).utf8, at: 124)
    put(octal(0, digits: 11).utf8, at: 136)
    put("        ".utf8, at: 148)
    put(String(type).utf8, at: 156)
    put("ustar".utf8, at: 257)
    put("00".utf8, at: 263)
    put(octal(header.reduce(0) { $0 + Int($1) }, digits: 6).utf8 + [0, UInt8(ascii: " ")], at: 148)
    bytes += header
    bytes += content
    bytes += [UInt8](repeating: 0, count: (512 - content.count % 512) % 512)
  }
}
