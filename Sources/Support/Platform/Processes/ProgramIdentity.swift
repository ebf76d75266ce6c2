import Foundation

/// Tells builds of a program apart.
package enum ProgramIdentity {
  /// The type and the owner of the ELF note that has the linker's build id.
  private static let buildIDNote: Data = Data([3, 0, 0, 0] + "GNU\0".utf8)

  /// The linker's build id, which installing and stripping do not change. Without one, it is a digest of the file.
  package static func of(programAt path: String) throws -> UInt64 {
    let program = try Data(contentsOf: URL(fileURLWithPath: path), options: .alwaysMapped)
    if let note = program.prefix(4_096).range(of: buildIDNote) {
      return program[note.upperBound...].prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
    }
    return program.withUnsafeBytes { bytes in
      var digest = bytes.suffix(8).reduce(0) { $0 << 8 | UInt64($1) }
      for index in 0..<bytes.count / 8 {
        digest =
          (digest ^ bytes.loadUnaligned(fromByteOffset: 8 * index, as: UInt64.self)) &* 0x9E37_79B9_7F4A_7C15
        digest ^= digest >> 32
      }
      return digest
    }
  }
}
