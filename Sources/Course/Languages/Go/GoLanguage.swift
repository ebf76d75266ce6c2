import CourseFiles
import Foundation
import Platform
import Runner

/// Nodes in Go. A program is a static executable, which `Labs/Go` serves over JSON lines.
struct GoLanguage: BridgedLanguage {
  private static let contractFolder: String = "internal/contract/"
  /// Go's keywords, and the names that the entry point uses.
  private static let reservedNames: Set<String> = [
    "break", "case", "chan", "const", "continue", "default", "defer", "else", "fallthrough", "for", "func",
    "go",
    "goto", "if", "import", "interface", "map", "package", "range", "return", "select", "struct", "switch",
    "type",
    "var", "contract", "init", "main", "string",
  ]

  let name: String = "Go"
  let layout: SourceLayout = SourceLayout(
    subfolder: "Go", sourceFolder: "internal/", testFolder: "tests/", sourceSuffix: ".go", docComment: "//",
    functionKeywords: ["func"], contractFile: "contract.go", contractFolder: contractFolder,
    reservedNames: reservedNames, renamingModule: renamingPackage, manifest: "go.mod", generatedFolders: [],
    programSuffix: ".go-node",
    moduleName: { $0.lowercased() }, entryPointName: { _ in "programs/" })
  let schemaPath: String = contractFolder + "schema.json"
  let jplagName: String = "go"
  let terms: (timerHandler: String, unorderedCollection: Text) = ("TimerFired", "a map")
  let minVersion: LanguageVersion = LanguageVersion(1, 22)
  let toolsSelection: String = "with LAB_GO set to the path of its go"
  /// A handler runs alone, and the signals that would preempt it only cost time. The heap is small, so it may grow further
  /// between two collections.
  let environment: [String: String] = [
    "GOMAXPROCS": "1", "GODEBUG": "asyncpreemptoff=1", "GOGC": "400", "GOMEMLIMIT": "768MiB",
  ]

  private static func sources() throws -> URL { try CourseFiles.folder().appendingPathComponent("Go") }

  static let sourcesDigest: Result<UInt64, any Error> = Result { try SourceFiles.digest(in: sources()) }

  func tools() throws -> LanguageTools { try GoToolchain.current() }

  func prepare(_ course: any Workspace) throws {
    try course.refresh(library(in: course), version: "\(Self.sourcesDigest.get())") {
      try FileManager.default.copySources(at: Self.sources(), to: $0)
    }
    try prepareBridge(in: course)
  }

  func library(in course: any Workspace) -> URL { course.hidden.appendingPathComponent("go") }

  func derivedFiles(of week: any WeekPackage) throws -> [String: Data] {
    let contract = try DerivedContract.of(week)
    return [
      schemaPath: Data(contract.schema.utf8),
      Self.contractFolder + layout.contractFile: Data(contract.go.utf8),
    ]
  }

  private static func renamingPackage(in text: String, from old: String, to new: String) -> String {
    let name = NSRegularExpression.escapedPattern(for: old)
    return [#"(?m)^(package )\#(name)\b"#, #"("node/internal/)\#(name)\b"#].reduce(text) {
      $0.replacingOccurrences(of: $1, with: "$1" + new, options: .regularExpression)
    }
  }

  /// The library reports a panic itself, so this is one of the runtime's fatal errors, such as a stack overflow.
  func crash(printed: String, signal: Int32, reason: Text?) -> (text: Text, place: String?) {
    let lines = printed.split(separator: "\n")
    guard let cause = lines.last(where: { $0.starts(with: /(fatal error|panic):/) }) else {
      return (lastLines(of: printed), nil)
    }
    let stack = stack(in: printed)
    let calls: [Text] = stack.isEmpty ? [] : [StudentCall.list(stack)]
    return ((["  " + Text(fromProgram: String(cause))] + calls).joined(by: "\n"), stack.first?.place)
  }

  /// Reads the runtime's traceback, in which a line with a function precedes one with its place.
  func stack(in printed: String) -> [StudentCall] {
    let lines = printed.split(separator: "\n")
    return zip(lines, lines.dropFirst()).reduce(into: []) { stack, pair in
      guard let function = pair.0.wholeMatch(of: /node\/internal\/.*\.(\w+)(?:\[\.\.\.\])?\(.*\)/),
        let place = pair.1.firstMatch(of: /^\t.*\/(internal\/\S+:\d+)/)
      else { return }
      let call = StudentCall(function: String(function.1), place: String(place.1))
      if !stack.contains(call) { stack.append(call) }
    }
  }
}
