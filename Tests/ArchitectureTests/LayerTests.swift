import Foundation
import Testing

@Suite("The architecture")
struct LayerTests {
  private static let labKit = "Labs/LabKit/Sources/LabKit"
  /// It runs in a node's sandbox without Platform, and has the state machine of week 1 for every language behind it.
  private static let bridge = "Sources/Simulation/Bridge"

  @Test func `No generic module names a week, or a type of LabKit that belongs to one`() throws {
    let labKit = try SourceFile.all(in: Self.labKit)
    let weekTypes = Set(labKit.filter { $0.path.contains("/Weeks/Week") }.flatMap(\.types))
    #expect(weekTypes.contains("RaftStatus"))
    let engine = labKit.filter { !$0.path.contains("/Weeks/") }
    let generic = try Module.all.get().filter {
      $0.group != nil && !["lab", "labdev"].contains($0.name) && !$0.path.hasPrefix("Sources/Weeks")
        && $0.path != Self.bridge
    }
    for files in try generic.map({ try $0.files() }) + [SourceFile.all(in: "Labs/Pages"), engine] {
      for file in files {
        let words = file.words
        #expect(
          words.filter { $0.lowercased().hasPrefix("week") && $0.dropFirst(4).first?.isNumber == true } == [],
          "\(file.path)")
        guard file.imports.contains("LabKit") || file.path.hasPrefix(Self.labKit) else { continue }
        // A module's own type may have the same name as a week's.
        let shadowed = file.unqualifiedWords.intersection(weekTypes).filter { name in
          !files.contains {
            $0.lines.contains { line in
              ["struct", "enum", "class"].contains { line.contains("\($0) \(name)") }
            }
          }
        }
        #expect(shadowed == [], "\(file.path)")
      }
    }
    #expect(engine.filter { $0.words.contains("GivenNodes") }.map(\.path) == [])
  }

  @Test func `Only the languages' folder names a language's type or Python's files`() throws {
    let files = try SourceFile.all(in: "Sources").filter { file in
      !file.words.isDisjoint(with: [
        "SwiftLanguage", "PythonLanguage", "PythonInterpreter", "GoLanguage", "py", "pyz",
      ])
    }
    #expect(files.count > 3)
    #expect(files.map(\.path).filter { !$0.hasPrefix("Sources/Course/Languages/") } == [])
  }

  @Test func `Only Platform calls the system`() throws {
    // Foundation re-exports the C library, so the imports alone prove nothing.
    let calls: Set<Substring> = [
      "Glibc", "LinuxCalls", "errno", "strerror", "getpid", "getuid", "geteuid", "usleep", "lstat", "fstat",
      "flock",
      "isatty", "ioctl", "realpath", "waitpid", "popen", "setenv", "SIGKILL", "SIGSTOP", "SIGINT", "pid_t",
      "O_RDONLY",
    ]
    let listOfNames = "Sources/Course/Languages/Swift/ForbiddenSymbols.swift"
    for file in try SourceFile.all(in: "Sources")
    where !["Sources/Support/Platform/", Self.bridge, listOfNames].contains(where: file.path.hasPrefix) {
      #expect(file.words.intersection(calls) == [], "\(file.path)")
      // Foundation's Process hangs where there is no network interface.
      #expect(!file.lines.contains { $0.contains("\"/proc/") || $0.contains(" Process()") }, "\(file.path)")
    }
  }

  @Test func `A switch over commands or trace records has no default`() throws {
    var switches = 0
    // `ReplayWalk` switches over the commands that a student types.
    for file in try SourceFile.all(in: "Sources") + SourceFile.all(in: Self.labKit)
    where !file.path.hasSuffix("/ReplayWalk.swift") {
      for (index, line) in file.lines.enumerated()
      where line.hasSuffix("switch record {") || line.hasSuffix("switch command {") {
        switches += 1
        let indentation = line.prefix(while: \.isWhitespace)
        let body = file.lines[(index + 1)...].prefix { !$0.hasPrefix(indentation + "}") }
        #expect(!body.contains { $0.hasPrefix(indentation + "default:") }, "\(file.path)")
      }
    }
    #expect(switches > 10)
  }

  @Test(arguments: [("struct Tidy {}\n", true), ("struct bad_name {}\n", false)])
  func `The lint of CI checks names in a new file`(source: String, passes: Bool) throws {
    let file = FileManager.default.temporaryDirectory.appendingPathComponent("New-\(UUID()).swift")
    try source.write(to: file, atomically: true, encoding: .utf8)
    let lint = Process()
    lint.executableURL = SourceFile.repository.appendingPathComponent(".ci/lint")
    lint.arguments = [file.path]
    lint.standardError = FileHandle.nullDevice
    try lint.run()
    lint.waitUntilExit()
    #expect((lint.terminationStatus == 0) == passes)
  }
}
