import Foundation

/// The Swift toolchain that builds a student's code.
package struct Toolchain: Sendable {
  /// The compiler's version line, such as "Swift version 6.3.1 (swift-6.3.1-RELEASE)".
  package let version: String
  /// The command on the PATH. With a toolchain manager such as swiftly, it is a proxy outside the toolchain.
  package let command: URL
  /// The folder with the toolchain's `bin`, `lib` and `libexec`.
  package let root: URL

  /// The toolchain that the PATH selects.
  package static func current() throws -> Toolchain { try found.get() }

  private static let found = Result { () throws -> Toolchain in
    guard let command = Tool.find("swiftc") ?? Tool.find("swift") else {
      throw LabError(doctorFinding: "there is no `swift` on the PATH. Install a Swift 6 toolchain")
    }
    // The compiler driver leaves a folder in TMPDIR behind each time.
    let scratch = FileManager.default.temporaryDirectory.appendingPathComponent("lab-swiftc-\(UUID())")
    FileSystem.makePrivateFolder(scratch.path)
    defer { try? FileManager.default.removeItem(at: scratch) }
    // The driver only passes the question on to the frontend beside it, and takes longer to start.
    let driver = command.resolvingSymlinksInPath()
    let frontend = driver.deletingLastPathComponent().appendingPathComponent("swift-frontend").path
    let asksFrontend =
      driver.lastPathComponent == "swift-driver" && FileManager.default.isExecutableFile(atPath: frontend)
    let answer = try Tool.output(
      of: ["/usr/bin/env", "TMPDIR=" + scratch.path]
        + (asksFrontend ? [frontend, "-frontend"] : [command.path])
        + ["-print-target-info"])
    guard let info = try? JSONDecoder().decode(TargetInfo.self, from: Data(answer.drop { $0 != "{" }.utf8))
    else {
      throw LabError(
        doctorFinding: "`\(command.path) -print-target-info` does not name a toolchain")
    }
    let resources = URL(fileURLWithPath: info.paths.runtimeResourcePath).resolvingSymlinksInPath()
    return Toolchain(
      version: info.compilerVersion, command: command,
      root: resources.deletingLastPathComponent().deletingLastPathComponent())
  }

  private struct TargetInfo: Decodable {
    struct Paths: Decodable { let runtimeResourcePath: String }

    let compilerVersion: String
    let paths: Paths
  }

  /// The compiler itself, not a proxy for it.
  package var compiler: URL { root.appendingPathComponent("bin/swiftc") }

  /// Its C compiler.
  package var clang: URL { root.appendingPathComponent("bin/clang") }

  /// Whether it has LLVM's linker.
  package var hasLLD: Bool { FileManager.default.isExecutableFile(atPath: root.path + "/bin/ld.lld") }

  /// The compiler as the user would run it, with any wrapper that the PATH names.
  package var usersCompiler: URL { command.lastPathComponent == "swiftc" ? command : compiler }

  /// Whether the command on the PATH is outside the toolchain.
  package var isProxied: Bool { !command.resolvingSymlinksInPath().path.hasPrefix(root.path + "/") }

  /// Differs between any two toolchains, even behind the same proxy.
  package var identity: String { "\(version) \(root.path)" }

  /// The release's number, such as "6.3.1".
  package var release: String? {
    version.firstMatch(of: /Swift version (\d+(?:\.\d+)+)/).map { String($0.output.1) }
  }

  /// The program that prints the stack of a Swift process that has trapped, if there is one.
  package var backtracer: String? {
    let path = root.appendingPathComponent("libexec/swift/linux/swift-backtrace").path
    return FileManager.default.isExecutableFile(atPath: path) ? path : nil
  }

  /// The folder of the standard library that programs built here are linked with.
  package var runtimeLibraries: String { root.appendingPathComponent("lib/swift/linux").path }
}
