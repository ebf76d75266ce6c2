import Foundation
import Platform

/// What a 64-bit little-endian program or shared library tells the loader.
struct ELFFile {
  /// An entry of the dynamic section whose value is a string. Both numbers are offsets in the file.
  typealias Entry = (tag: Int, text: Int)

  private static let dynamicSection: Int = 6
  private static let neededVersionsSection: Int = 0x6fff_fffe
  private static let neededTag: Int = 1
  private static let damaged = LabError(
    "a program or library is damaged, or is not for x86-64 or arm64 Linux")

  private let data: Data

  init(_ data: Data) throws {
    guard data.starts(with: [0x7f, 0x45, 0x4c, 0x46, 2, 1]) else { throw Self.damaged }
    self.data = data
  }

  func processor() throws -> Processor {
    let machine = try number(at: 0x12, bytes: 2)
    guard let processor = Processor.allCases.first(where: { $0.elfMachine == machine }) else {
      throw Self.damaged
    }
    return processor
  }

  /// The names of the libraries that it loads.
  func neededLibraries() throws -> [String] {
    try entries(tagged: [Self.neededTag]).map { text(at: $0.text) }
  }

  /// The symbol versions that it needs, such as `GLIBC_2.34`, each with its library.
  func neededVersions() throws -> [(library: String, version: String)] {
    guard let section = try section(ofType: Self.neededVersionsSection) else { return [] }
    return try chain(from: section.range.lowerBound).flatMap { file in
      let library = try text(at: section.strings + number(at: file + 4, bytes: 4))
      return try chain(from: file + number(at: file + 8, bytes: 4)).map {
        try (library, text(at: section.strings + number(at: $0 + 8, bytes: 4)))
      }
    }
  }

  func entries(tagged tags: Set<Int>) throws -> [Entry] {
    guard let section = try section(ofType: Self.dynamicSection) else { return [] }
    return try stride(from: section.range.lowerBound, to: section.range.upperBound, by: 16)
      .filter { try tags.contains(number(at: $0, bytes: 6)) }
      .map { try ($0, section.strings + number(at: $0 + 8, bytes: 6)) }
  }

  private func text(at offset: Int) -> String {
    String(decoding: data.dropFirst(offset).prefix { $0 != 0 }, as: UTF8.self)
  }

  /// The offsets of version records, each of which ends with the distance to the next.
  private func chain(from first: Int) throws -> [Int] {
    var records = [first]
    while let last = records.last, case let distance = try number(at: last + 12, bytes: 4), distance > 0 {
      records.append(last + distance)
    }
    return records
  }

  /// Where the first section of a type is, and where its strings begin.
  private func section(ofType type: Int) throws -> (range: Range<Int>, strings: Int)? {
    let table = try number(at: 0x28, bytes: 6)
    let size = try number(at: 0x3a, bytes: 2)
    let headers = try (0..<number(at: 0x3c, bytes: 2)).map { table + $0 * size }
    guard let header = try headers.first(where: { try number(at: $0 + 4, bytes: 4) == type }) else {
      return nil
    }
    let start = try number(at: header + 0x18, bytes: 6)
    let length = try number(at: header + 0x20, bytes: 6)
    let stringsHeader = try table + number(at: header + 0x28, bytes: 4) * size
    return (start..<start + length, try number(at: stringsHeader + 0x18, bytes: 6))
  }

  /// The unsigned number in up to seven bytes.
  private func number(at offset: Int, bytes: Int) throws -> Int {
    guard offset <= data.count - bytes else { throw Self.damaged }
    return data.dropFirst(offset).prefix(bytes).reversed().reduce(0) { $0 << 8 | Int($1) }
  }
}
