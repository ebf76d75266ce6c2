import Platform

/// A type of processor that `lab` is built for. The raw value is its name in messages and in the archives' names.
package enum Processor: String, CaseIterable, Sendable {
  case amd64 = "x86-64"
  case arm64

  /// The one that this program runs on.
  package static var current: Processor {
    #if arch(arm64)
      .arm64
    #else
      .amd64
    #endif
  }

  /// The one that a program is for.
  init(of program: ELFFile) throws {
    let machine = try program.machine()
    guard let processor = Self.allCases.first(where: { $0.elfMachine == machine }) else {
      throw LabError("a program is not for x86-64 or arm64 Linux")
    }
    self = processor
  }

  private var elfMachine: Int { self == .arm64 ? 183 : 62 }
  var dockerName: String { self == .arm64 ? "arm64" : "amd64" }
  var wheelName: String { self == .arm64 ? "aarch64" : "x86_64" }
}
