import Foundation
import Platform

/// Sets the folder in which an ELF executable looks for its shared libraries.
///
/// The linker puts the builder's toolchain first. On another machine, that path may hold a different Swift version.
enum LibrarySearchPath {
  /// DT_RPATH. Unlike DT_RUNPATH, it takes precedence over LD_LIBRARY_PATH.
  private static let rpathTag = 15
  private static let runpathTag = 29

  /// Overwrites the search path of a 64-bit little-endian executable. The new path cannot be longer than the old one.
  static func replace(in program: inout Data, with path: String) throws {
    guard let entry = try ELFFile(program).entries(tagged: [rpathTag, runpathTag]).first else {
      throw LabError("the executable has no library search path")
    }
    let room = program.dropFirst(entry.text).prefix { $0 != 0 }.count
    guard path.utf8.count <= room else { throw LabError("the executable has no room for the library path") }
    let padding = [UInt8](repeating: 0, count: room - path.utf8.count)
    program.replaceSubrange(entry.text..<entry.text + room, with: Array(path.utf8) + padding)
    program[entry.tag] = UInt8(rpathTag)
  }
}
