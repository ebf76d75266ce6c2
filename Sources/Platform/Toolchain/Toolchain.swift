import Foundation

/// The Swift toolchain that builds a student's code.
package enum Toolchain {
  /// The `swift` tool that the PATH names first.
  package static func swift() throws -> URL { try tool("swift") }

  /// The compiler that the PATH names first.
  package static func compiler() throws -> URL { try tool("swiftc") }

  private static func tool(_ name: String) throws -> URL {
    for folder in (ProcessInfo.processInfo.environment["PATH"] ?? "").split(separator: ":") {
      let tool = URL(fileURLWithPath: String(folder)).appendingPathComponent(name)
      if FileManager.default.isExecutableFile(atPath: tool.path) { return tool }
    }
    throw LabError("there is no `\(name)` on the PATH. Install a Swift 6 toolchain; `lab doctor` says more.")
  }

  /// The compiler's version, as it tells it. A toolchain manager's compiler keeps its path when it gets another one.
  package static let version = Result { () throws -> String in
    let output = Pipe()
    let process = try start([compiler().path, "--version"], printingTo: output.fileHandleForWriting)
    try output.fileHandleForWriting.close()
    let text = try output.fileHandleForReading.readToEnd() ?? Data()
    process.waitUntilExit()
    return String(decoding: text, as: UTF8.self)
  }

  /// Runs a tool to its end; true if it ended well.
  package static func run(_ words: [String], printingTo output: FileHandle) throws -> Bool {
    let process = try start(words, printingTo: output)
    process.waitUntilExit()
    return process.terminationStatus == 0 && process.terminationReason == .exit
  }

  private static func start(_ words: [String], printingTo output: FileHandle) throws -> Process {
    let process = Process()
    process.executableURL = URL(fileURLWithPath: words[0])
    process.arguments = Array(words.dropFirst())
    process.standardInput = FileHandle.nullDevice
    process.standardOutput = output
    process.standardError = output
    try process.run()
    return process
  }

  /// The folder in which the toolchain's programs really lie, whatever links lead there.
  package static func folder() throws -> URL {
    try swift().resolvingSymlinksInPath().deletingLastPathComponent()
  }

  /// The program that prints the stack of a Swift process that has trapped, if there is one.
  ///
  /// It is looked for beside the `swift` tool, then beside the standard library that `lab` itself runs on: a
  /// toolchain manager's `swift` lies elsewhere than the toolchain.
  package static let backtracer: String? = {
    roots.map { $0.appendingPathComponent("libexec/swift/linux/swift-backtrace").path }
      .first { FileManager.default.isExecutableFile(atPath: $0) }
  }()

  /// The folder of the standard library that programs built here are linked with.
  static let runtimeLibraries: String? = {
    roots.map { $0.appendingPathComponent("lib/swift/linux").path }
      .first { FileManager.default.fileExists(atPath: "\($0)/libswiftCore.so") }
  }()

  /// Where toolchains lie: each `usr` folder that may be one.
  private static let roots: [URL] = {
    var roots: [URL] = []
    if let tool = try? swift() {
      roots.append(tool.resolvingSymlinksInPath().deletingLastPathComponent().deletingLastPathComponent())
    }
    let maps = (try? String(contentsOfFile: "/proc/self/maps", encoding: .utf8)) ?? ""
    let library = "/lib/swift/linux/libswiftCore.so"
    if let line = maps.split(separator: "\n").first(where: { $0.hasSuffix(library) }),
      let path = line.split(separator: " ", maxSplits: 5).last
    {
      let root = path.dropLast(library.count).drop { $0 == " " }
      roots.append(URL(fileURLWithPath: String(root)))
    }
    return roots
  }()
}
