import Foundation
import Platform
import Runner

/// Nodes in any language, which the student's own two scripts build and run. It is for practice, and is never graded.
struct OtherLanguage: BridgedLanguage {
  private static let buildScript: String = "build.sh"
  private static let runScript: String = "run.sh"
  private static let schemaFile: String = "schema.json"
  /// What the usual tools write beside the sources.
  private static let outputFolders: Set<Substring> = [
    "_build", "bin", "build", "dist", "node_modules", "obj", "out", "target",
  ]
  private static let maxShownLines: Int = 40

  let name: String = "Other"
  let layout: SourceLayout = SourceLayout(
    subfolder: "Other", sourceFolder: "", testFolder: "tests/", sourceSuffix: "", manifest: runScript,
    generatedFolders: [], programSuffix: ".sh", moduleName: { _ in "" }, entryPointName: { _ in schemaFile },
    isLeftOut: isLeftOut)
  let schemaPath: String = schemaFile
  let jplagName: String = "text"
  let terms: (timerHandler: String, unorderedCollection: Text) = ("timer", "a set or dictionary")
  let unrepeatedRunAdvice: Text = """
    Two runs of this seed differ, although their inputs are the same. Does a node read the system's clock or random \
    numbers, or act in the order of a hash table? See: lab read json-protocol
    """
  let minVersion: LanguageVersion = LanguageVersion(0, 0)
  let toolsSelection: String = ""

  /// The student's tools need their usual variables.
  var environment: [String: String] { ProcessInfo.processInfo.environment }

  /// The files that mark a folder as written in such a language.
  static let markers: [String] = [runScript, schemaFile]

  private static func isLeftOut(_ path: String) -> Bool {
    let folder = path.split(separator: "/").dropLast().first ?? ""
    return path.hasPrefix(".") || path.hasSuffix(".md") || folder == "Handout"
      || outputFolders.contains(folder)
  }

  func spelling(ofBaseSpan span: String) -> String {
    span.hasSuffix(PythonLanguage().layout.contractFile)
      ? schemaPath : span.replacing("--python", with: "--" + id)
  }

  func tools() -> LanguageTools { LanguageTools(version: "sh", root: URL(fileURLWithPath: "/usr")) }

  func prepare(_ course: any Workspace) throws { try prepareBridge(in: course) }

  func library(in course: any Workspace) -> URL { course.hidden.appendingPathComponent("bridge") }

  func derivedFiles(of week: any WeekPackage) throws -> [String: Data] {
    [schemaPath: Data(try DerivedContract.of(week).schema.utf8)]
  }

  /// Builds in a copy of the sources, so that what it writes is never taken for an edit.
  func build(_ job: BuildJob) throws -> BuiltProgram {
    let sources = try job.studentSources(in: layout)
    for script in [Self.buildScript, Self.runScript] where !sources.contains(script) {
      let missing: Text =
        "\(script) is missing. Type `lab start \(job.suite.week)`: it adds what is missing and leaves your files as they are"
      throw BuildFailure(errors: [missing])
    }
    let copy = job.products.appendingPathComponent("sources")
    try update(copy, with: sources, of: job)
    try removePrograms(of: job)
    let command = try commands(in: job.file(at: Self.runScript))
    guard command.split(separator: "\n").contains(where: { $0.contains(/^\s*[^#\s]/) }) else {
      throw BuildFailure(errors: [
        "\(job.suite.week)/\(Self.runScript) has no command yet. Write the one that starts your program. See: lab read json-protocol"
      ])
    }
    let result = try job.run([
      "/usr/bin/env", "-C", copy.path, "/bin/sh", "-ec", commands(in: job.file(at: Self.buildScript)),
      Self.buildScript,
    ])
    guard result.succeeded else {
      let lines = result.output.split(whereSeparator: \.isNewline).prefix(Self.maxShownLines)
      throw BuildFailure(errors: lines.map { Text(fromProgram: String($0)) }, logFile: job.logFile)
    }
    let words = ["exec", "/usr/bin/env", "-C", copy.path, "/bin/sh", "-c", command, Self.runScript]
    let script = ["#!/bin/sh", words.map(\.asShellWord).joined(separator: " ")].joined(separator: "\n")
    let program = try finishProgram(Data(script.utf8), of: job)
    // Otherwise every run would wait for a program that does not answer at all.
    do { _ = try HostedProcess(program: program.path, runtime: self) } catch let trouble as ProgramTrouble {
      throw BuildFailure(errors: ["The program was built, but failed when lab started it:", trouble.message])
    }
    return program
  }

  /// An editor on Windows may have saved the script.
  private func commands(in script: URL) throws -> String { try FileText.withUnixLineEnds(of: script) }

  /// Unchanged files keep their times, and earlier results stay, so that the student's tool can build incrementally.
  private func update(_ copy: URL, with sources: [String], of job: BuildJob) throws {
    let files = FileManager.default
    let list = job.products.appendingPathComponent("sources.json")
    let copied = (try? JSONDecoder().decode([String].self, from: Data(contentsOf: list))) ?? []
    // What was compiled from a file that is gone could hide that it is still needed.
    if !Set(copied).isSubset(of: sources) { try? files.removeItem(at: copy) }
    try JSONEncoder().encode(sources).write(to: list)
    for path in sources {
      let source = job.file(at: path)
      let target = copy.appendingPathComponent(path)
      guard !files.contentsEqual(atPath: source.path, andPath: target.path) else { continue }
      try files.createDirectory(at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
      try job.handOver(target.deletingLastPathComponent())
      try? files.removeItem(at: target)
      try files.copyProgram(at: source, to: target)
    }
  }

  /// They run what is in the copy, which this build replaces.
  private func removePrograms(of job: BuildJob) throws {
    let folder = job.course.hidden.appendingPathComponent("bin")
    for name in try SourceFiles.all(in: folder)
    where name.hasPrefix(job.suite.week + "-") && name.hasSuffix(layout.programSuffix) {
      try FileManager.default.removeItem(at: folder.appendingPathComponent(name))
    }
  }

  func crash(printed: String, signal: Int32, reason: Text?) -> (text: Text, place: String?) {
    (lastLines(of: printed), nil)
  }

  func stack(in printed: String) -> [StudentCall] { [] }
}
