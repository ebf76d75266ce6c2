import Foundation

/// Tells builds of a program apart.
package enum ProgramIdentity {
  /// The linker's build id, which installing and stripping do not change. Without one, it is a digest of the file.
  package static func of(programAt path: String) throws -> UInt64 {
    let program = try Data(contentsOf: URL(fileURLWithPath: path), options: .alwaysMapped)
    let identity = (try? ELFFile(program).buildID()) ?? Data(SHA256.of(program))
    return identity.prefix(8).reduce(0) { $0 << 8 | UInt64($1) }
  }
}
