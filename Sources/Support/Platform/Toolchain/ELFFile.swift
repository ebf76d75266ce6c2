import Foundation

/// A 64-bit little-endian program, shared library or object file. A damaged one throws, and never traps.
package struct ELFFile {
  /// An entry of the dynamic section whose value is a string. Both numbers are offsets in the file.
  package typealias Entry = (tag: Int, text: Int)

  /// An entry of the symbol table.
  package struct Symbol {
    /// Its mangled name.
    package let name: String
    /// Whether this file defines it.
    package let isDefined: Bool
    /// Whether it is neither local nor weak.
    package let isGlobal: Bool
  }

  private enum SectionType: Int {
    case symbols = 2
    case dynamic = 6
    case notes = 7
    case initializers = 14
    case finalizers = 15
    case earlyInitializers = 16
    case neededVersions = 0x6fff_fffe
  }

  private static let neededTag: Int = 1
  private static let buildIDNote: Int = 3
  private static let damaged = LabError("a compiled file is damaged, or is not for x86-64 or arm64 Linux")

  private let data: Data
  /// The offset of each section's header.
  private var headers: [Int] = []

  /// Reads the table of sections.
  package init(_ data: Data) throws {
    guard data.starts(with: [0x7f, 0x45, 0x4c, 0x46, 2, 1]) else { throw Self.damaged }
    self.data = data
    let table = try number(at: 0x28, bytes: 8)
    guard table != 0 else { return }
    let size = try number(at: 0x3a, bytes: 2)
    var count = try number(at: 0x3c, bytes: 2)
    // With very many sections, their number is in the first header.
    if count == 0 { count = try number(at: table + 0x20, bytes: 8) }
    guard size >= 64, count <= data.count / size else { throw Self.damaged }
    headers = (0..<count).map { table + $0 * size }
  }

  /// The number of the processor that it is for.
  package func machine() throws -> Int { try number(at: 0x12, bytes: 2) }

  /// The linker's build id; nil if it has none.
  package func buildID() throws -> Data? {
    for section in try sections(.notes) {
      let note = section.range.lowerBound
      guard try number(at: note + 8, bytes: 4) == Self.buildIDNote, text(at: note + 12) == "GNU" else {
        continue
      }
      return data.dropFirst(note + 16).prefix(try number(at: note + 4, bytes: 4))
    }
    return nil
  }

  /// Whether it has functions that the loader calls.
  package func runsWhenLoaded() throws -> Bool {
    try [.initializers, .finalizers, .earlyInitializers].contains { try !sections($0).isEmpty }
  }

  /// The symbols that have a name.
  package func symbols() throws -> [Symbol] {
    try sections(.symbols).flatMap { section in
      try stride(from: section.range.lowerBound, to: section.range.upperBound, by: 24).map { symbol in
        try Symbol(
          name: text(at: section.strings + number(at: symbol, bytes: 4)),
          isDefined: number(at: symbol + 6, bytes: 2) != 0,
          isGlobal: number(at: symbol + 4, bytes: 1) >> 4 == 1)
      }
    }.filter { !$0.name.isEmpty }
  }

  /// The names of the libraries that it loads.
  package func neededLibraries() throws -> [String] {
    try entries(tagged: [Self.neededTag]).map { text(at: $0.text) }
  }

  /// The symbol versions that it needs, such as `GLIBC_2.34`, each with its library.
  package func neededVersions() throws -> [(library: String, version: String)] {
    guard let section = try sections(.neededVersions).first else { return [] }
    return try chain(from: section.range.lowerBound).flatMap { file in
      let library = try text(at: section.strings + number(at: file + 4, bytes: 4))
      return try chain(from: file + number(at: file + 8, bytes: 4)).map {
        try (library, text(at: section.strings + number(at: $0 + 8, bytes: 4)))
      }
    }
  }

  /// The entries of the dynamic section that have one of these tags.
  package func entries(tagged tags: Set<Int>) throws -> [Entry] {
    guard let section = try sections(.dynamic).first else { return [] }
    return try stride(from: section.range.lowerBound, to: section.range.upperBound, by: 16)
      .filter { try tags.contains(number(at: $0, bytes: 8)) }
      .map { try ($0, section.strings + number(at: $0 + 8, bytes: 8)) }
  }

  private func text(at offset: Int) -> String {
    data.withUnsafeBytes { String(decoding: $0.dropFirst(offset).prefix { $0 != 0 }, as: UTF8.self) }
  }

  /// The offsets of version records, each of which ends with the distance to the next.
  private func chain(from first: Int) throws -> [Int] {
    var records = [first]
    while let last = records.last, case let distance = try number(at: last + 12, bytes: 4), distance > 0 {
      records.append(last + distance)
    }
    return records
  }

  /// Where each section of a type is, and where its strings begin.
  private func sections(_ type: SectionType) throws -> [(range: Range<Int>, strings: Int)] {
    try headers.filter { try number(at: $0 + 4, bytes: 4) == type.rawValue }.map { header in
      let start = try number(at: header + 0x18, bytes: 8)
      let end = try start + number(at: header + 0x20, bytes: 8)
      let link = try number(at: header + 0x28, bytes: 4)
      guard end <= data.count, link < headers.count else { throw Self.damaged }
      return (start..<end, try number(at: headers[link] + 0x18, bytes: 8))
    }
  }

  /// An unsigned number that is small enough for sums not to overflow.
  private func number(at offset: Int, bytes: Int) throws -> Int {
    guard offset <= data.count - bytes else { throw Self.damaged }
    let value = data.withUnsafeBytes {
      $0[offset..<offset + bytes].reversed().reduce(0) { $0 << 8 | UInt64($1) }
    }
    guard value <= 1 << 48 else { throw Self.damaged }
    return Int(value)
  }
}
