import Foundation
import Platform

/// Sets the folder in which an ELF executable looks for its shared libraries.
///
/// The linker puts the builder's toolchain first. On another machine, that path may hold a different Swift version.
package enum LibrarySearchPath {
  private static let dynamicSection = 6
  /// DT_RPATH. Unlike DT_RUNPATH, it takes precedence over LD_LIBRARY_PATH.
  private static let rpathTag = 15
  private static let runpathTag = 29

  /// Overwrites the search path of a 64-bit little-endian executable. The new path cannot be longer than the old one.
  package static func replace(in program: inout Data, with path: String) throws {
    let entry = try searchPathEntry(in: program)
    let room = program[entry.text...].prefix { $0 != 0 }.count
    guard path.utf8.count <= room else { throw LabError("the executable has no room for the library path") }
    let padding = [UInt8](repeating: 0, count: room - path.utf8.count)
    program.replaceSubrange(entry.text..<entry.text + room, with: Array(path.utf8) + padding)
    program[entry.tag] = UInt8(rpathTag)
  }

  /// The offsets of the entry's tag and of its text.
  private static func searchPathEntry(in program: Data) throws -> (tag: Int, text: Int) {
    let missing = LabError("the executable has no library search path")
    func number(at offset: Int, bytes: Int) throws -> Int {
      guard let value = program.littleEndianNumber(at: offset, bytes: bytes) else { throw missing }
      return value
    }
    guard program.starts(with: [0x7f, 0x45, 0x4c, 0x46, 2, 1]) else { throw missing }
    let (table, size) = (try number(at: 0x28, bytes: 6), try number(at: 0x3a, bytes: 2))
    for index in 0..<(try number(at: 0x3c, bytes: 2)) {
      let header = table + index * size
      guard try number(at: header + 4, bytes: 4) == dynamicSection else { continue }
      let (start, length) = (try number(at: header + 0x18, bytes: 6), try number(at: header + 0x20, bytes: 6))
      let strings = try number(at: table + number(at: header + 0x28, bytes: 4) * size + 0x18, bytes: 6)
      for entry in stride(from: start, to: start + length, by: 16)
      where [rpathTag, runpathTag].contains(try number(at: entry, bytes: 6)) {
        let text = try strings + number(at: entry + 8, bytes: 6)
        if text < program.count { return (entry, text) }
      }
    }
    throw missing
  }
}

extension Data {
  /// The unsigned number in up to seven bytes; nil if they are not all there.
  fileprivate func littleEndianNumber(at offset: Int, bytes: Int) -> Int? {
    guard offset >= 0, offset <= count - bytes else { return nil }
    return (0..<bytes).reversed().reduce(0) { $0 << 8 | Int(self[startIndex + offset + $1]) }
  }
}
