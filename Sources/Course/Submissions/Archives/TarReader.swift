import Platform

/// Reads a tar archive: POSIX.1-1988 (ustar), POSIX.1-2001 (pax), and GNU's long names.
struct TarReader {
  private let stream: any ByteStream
  private var block = [UInt8](repeating: 0, count: 512)
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)
  /// What the headers before an entry say of it.
  private var longName: [UInt8]?
  private var longSize: Int?

  /// The most that a header of further attributes may hold. macOS puts a file's icon there.
  private static let mostAttributeBytes = 1 << 20

  static func read(_ stream: any ByteStream, into intake: inout SubmissionIntake) throws(SubmissionRefusal) {
    var reader = TarReader(stream: stream)
    while try reader.readEntry(into: &intake) {}
    // What follows is not looked at, but a checksum may be wrong at the very end.
    while try reader.stream.fill(&reader.buffer, count: reader.buffer.count) > 0 {}
  }

  private init(stream: any ByteStream) { self.stream = stream }

  /// False at the end of the archive.
  private mutating func readEntry(into intake: inout SubmissionIntake) throws(SubmissionRefusal) -> Bool {
    guard try stream.fill(&block, count: block.count) == block.count else {
      throw .damaged("it is truncated")
    }
    if block.allSatisfy({ $0 == 0 }) { return false }
    try checkHeader()
    let type = block[156]
    let toldSize = try number(in: 124..<136)
    let size = longSize ?? toldSize
    switch type {
    case UInt8(ascii: "L"):
      longName = Array(try attributes(size).prefix { $0 != 0 })
    case UInt8(ascii: "x"):
      try takePax(try attributes(size))
    case UInt8(ascii: "K"), UInt8(ascii: "g"), UInt8(ascii: "V"):
      // Where a link leads, and what is said of all files, does not matter here.
      try skip(size)
    case UInt8(ascii: "S"), UInt8(ascii: "M"):
      throw .unsupported(
        "contains a sparse or multi-volume file", instead: "Pack it without --sparse and --multi-volume")
    default:
      let name = try EntryName(longName ?? ustarName())
      longName = nil
      longSize = nil
      try readFile(name, kind(of: type, name), size: size, into: &intake)
    }
    return true
  }

  private mutating func readFile(
    _ name: EntryName, _ kind: EntryKind, size: Int, into intake: inout SubmissionIntake
  ) throws(SubmissionRefusal) {
    let hasContent = kind == .file || kind == .other
    guard try intake.begin(name, kind, size: hasContent ? size : 0) else {
      return try skip(hasContent ? size : 0)
    }
    try read(size) { (bytes) throws(SubmissionRefusal) in try intake.append(bytes) }
    intake.end()
  }

  private func kind(of type: UInt8, _ name: EntryName) -> EntryKind {
    switch type {
    case 0, UInt8(ascii: "0"), UInt8(ascii: "7"): name.namesFolder ? .folder : .file
    case UInt8(ascii: "1"): .hardLink
    case UInt8(ascii: "2"): .symbolicLink
    case UInt8(ascii: "3"), UInt8(ascii: "4"): .device
    case UInt8(ascii: "5"): .folder
    case UInt8(ascii: "6"): .pipe
    default: .other
    }
  }

  // MARK: Content

  /// Hands on an entry's content and reads over what fills its last block.
  private mutating func read(
    _ size: Int, _ body: (ArraySlice<UInt8>) throws(SubmissionRefusal) -> Void
  ) throws(SubmissionRefusal) {
    var left = size
    while left > 0 {
      // Whole blocks, so that the next header begins where the next read does.
      let wanted = min(buffer.count, (left + 511) / 512 * 512)
      guard try stream.fill(&buffer, count: wanted) == wanted else { throw .damaged("it is truncated") }
      try body(buffer.prefix(min(left, wanted)))
      left -= min(left, wanted)
    }
  }

  private mutating func skip(_ size: Int) throws(SubmissionRefusal) {
    try read(size) { (_) throws(SubmissionRefusal) in }
  }

  private mutating func attributes(_ size: Int) throws(SubmissionRefusal) -> [UInt8] {
    guard size <= Self.mostAttributeBytes else { throw .damaged("a name in it has \(size.grouped) bytes") }
    var bytes: [UInt8] = []
    try read(size) { (piece) throws(SubmissionRefusal) in bytes += piece }
    return bytes
  }

  // MARK: Headers

  private func checkHeader() throws(SubmissionRefusal) {
    let isUstar = block[257..<262].elementsEqual("ustar".utf8)
    let sum = block.enumerated().reduce(0) { sum, byte in
      sum + Int((148..<156).contains(byte.offset) ? UInt8(ascii: " ") : byte.element)
    }
    guard isUstar, try number(in: 148..<156) == sum else { throw .damaged("a checksum in it is wrong") }
  }

  /// An octal number, or GNU's binary one where the first bit is set.
  private func number(in field: Range<Int>) throws(SubmissionRefusal) -> Int {
    let bytes = block[field]
    var result = 0
    if bytes.first == 0x80 {
      for byte in bytes.dropFirst() {
        guard result < 1 << 54 else { throw .damaged("a size in it is invalid") }
        result = result << 8 | Int(byte)
      }
      return result
    }
    // At most eleven digits, which cannot overflow.
    for byte in bytes.drop(while: { $0 == UInt8(ascii: " ") }) {
      guard byte != 0 && byte != UInt8(ascii: " ") else { break }
      guard (UInt8(ascii: "0")...UInt8(ascii: "7")).contains(byte) else {
        throw .damaged("a size in it is not a number")
      }
      result = result << 3 | Int(byte - UInt8(ascii: "0"))
    }
    return result
  }

  private func ustarName() -> [UInt8] {
    let name = block[0..<100].prefix { $0 != 0 }
    // GNU's own format keeps other things where POSIX has the beginning of a long name.
    let prefix = block[262] == 0 ? block[345..<500].prefix { $0 != 0 } : []
    return prefix.isEmpty ? Array(name) : prefix + [UInt8(ascii: "/")] + name
  }

  /// Attributes as pax writes them, each a line "30 path=a/long/name" that begins with its own length.
  private mutating func takePax(_ bytes: [UInt8]) throws(SubmissionRefusal) {
    var rest = bytes[...]
    while !rest.isEmpty {
      let digits = rest.prefix { $0 != UInt8(ascii: " ") }
      guard let length = Int(String(decoding: digits.prefix(8), as: UTF8.self)), length > digits.count + 1,
        length <= rest.count, rest[rest.startIndex + length - 1] == UInt8(ascii: "\n")
      else { throw .damaged("its attributes cannot be read") }
      let line = rest.prefix(length).dropFirst(digits.count + 1).dropLast()
      rest = rest.dropFirst(length)
      let key = line.prefix { $0 != UInt8(ascii: "=") }
      let value = line.dropFirst(key.count + 1)
      switch String(decoding: key, as: UTF8.self) {
      case "path": longName = Array(value)
      case "size":
        guard let size = Int(String(decoding: value, as: UTF8.self)), (0..<1 << 54).contains(size) else {
          throw .damaged("a size in it is invalid")
        }
        longSize = size
      case let key where key.hasPrefix("GNU.sparse"):
        throw .unsupported("contains a sparse or multi-volume file", instead: "Pack it without --sparse")
      default: break
      }
    }
  }
}
