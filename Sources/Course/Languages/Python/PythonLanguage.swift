import CourseFiles
import Foundation
import Platform
import Runner
import TerminalOutput

/// Nodes in Python. A program is a zip archive of bytecode, which loads the engine as a shared library.
struct PythonLanguage: ProgrammingLanguage {
  let name: String = "Python"
  let layout: SourceLayout = SourceLayout(
    subfolder: "Python", sourceFolder: "src/", testFolder: "tests/", sourceSuffix: ".py", lineComment: "#",
    docComment: "\"\"\"", functionKeywords: ["def"], contractFile: "contract.py",
    renamingModule: PythonImports.renamingPackage,
    manifest: "pyproject.toml", generatedFolders: ["__pycache__", "venv", "site-packages"],
    programSuffix: ".pyz",
    moduleName: { $0.lowercased() }, entryPointName: { _ in "programs.py" })
  let jplagName: String = "python3"
  let processorTimeFactor: Int = 5
  let hasOptimisedBuild: Bool = false
  let isInterpreted: Bool = true
  let terms: (timerHandler: String, unorderedCollection: Text) = ("timer_fired", "a set")
  let minVersion: LanguageVersion = LanguageVersion(3, 10)
  let toolsSelection: String = "with LAB_PYTHON set to its path"

  /// The folder with the packages `labkit` and `labbuild`.
  static func sources() throws -> URL { try CourseFiles.folder().appendingPathComponent("Python") }

  static let sourcesDigest: Result<UInt64, any Error> = Result {
    try SourceFiles.digest(in: sources())
  }

  func tools() throws -> LanguageTools {
    let interpreter = try PythonInterpreter.current()
    return LanguageTools(version: interpreter.version, root: URL(fileURLWithPath: interpreter.prefix))
  }

  func prepare(_ course: any Workspace) throws {
    try course.refresh(library(in: course), version: "\(Self.sourcesDigest.get())") {
      try FileManager.default.copySources(at: Self.sources(), to: $0)
    }
    try EngineLibrary.install(in: course)
  }

  func library(in course: any Workspace) -> URL { course.hidden.appendingPathComponent("python") }

  func precompileLibrary(in course: any Workspace) throws {
    try Tool.output(of: [
      PythonInterpreter.current().executable, "-I", "-S", "-m", "compileall", library(in: course).path,
    ])
  }

  func checkEngine(in course: any Workspace) throws {
    // The folder may be someone else's submission, so nothing that it brought along is loaded.
    try EngineLibrary.install(in: course, isForced: true)
    let launch = try launch(course.hidden.path, isSandboxed: false, usesRandomHashing: false)
    let problem = try Tool.output(
      of: ["/usr/bin/env", "-i", "-C", Self.sources().path] + launch.environment.map { "\($0)=\($1)" }
        + launch.interpreter + ["-m", "labbuild.engine_check"])
    guard problem.isEmpty else { throw LabError(problem) }
  }

  func launch(_ program: String, isSandboxed: Bool, usesRandomHashing: Bool) throws -> ProgramLaunch {
    try launch(engine: EngineLibrary.file(for: program), usesRandomHashing: usesRandomHashing)
  }

  func launch(engine: URL, usesRandomHashing: Bool) throws -> ProgramLaunch {
    let interpreter = try PythonInterpreter.current()
    let libraries = ["lib", "lib64"].map { "\(interpreter.prefix)/\($0)" }
      .filter(FileManager.default.fileExists)
    var environment = [
      "LAB_ENGINE": engine.path, "PYTHONHASHSEED": usesRandomHashing ? "random" : "0", "PYTHONUTF8": "1",
    ]
    // Without /proc, the loader cannot find libraries relative to the interpreter. Environment modules set the path, too.
    let engineFolder = engine.deletingLastPathComponent().path
    if interpreter.prefix != "/usr" {
      let inherited = [ProcessInfo.processInfo.environment["LD_LIBRARY_PATH"]].compactMap(\.self)
      environment["LD_LIBRARY_PATH"] = ([engineFolder] + libraries + inherited).joined(separator: ":")
    }
    // -I would ignore PYTHONHASHSEED.
    return ProgramLaunch(
      host: .interpreter([interpreter.executable, "-S", "-B"]), environment: environment,
      mounts: libraries + [interpreter.executable, engineFolder])
  }

  func crash(printed: String, signal: Int32, reason: Text?) -> (text: Text, place: String?) {
    var report = CrashReport(printed: printed, signal: signal, reason: reason)
    report.place = stack(in: printed).first?.place
    return (report.text, report.place)
  }

  /// `faulthandler` prints its report at once, and never waits.
  func isCrashing(printed: String) -> Bool { false }

  /// Reads the output of `faulthandler`.
  func stack(in printed: String) -> [StudentCall] {
    printed.split(separator: "\n").compactMap { line in
      guard let match = line.wholeMatch(of: /\s+File ".*\/(src\/.+\/.+)", line (\d+) in (.+)/),
        !line.contains("/.lab/")
      else { return nil }
      return StudentCall(function: String(match.output.3), place: "\(match.output.1):\(match.output.2)")
    }
  }

  /// The only native code in its programs is the engine.
  func studentPlace(_ place: String) -> String? { nil }

  func debugger(for run: DebuggedRun) throws -> DebuggerInstructions {
    let launch = try launch(run.program, isSandboxed: false, usesRandomHashing: false)
    let variables = launch.environment.merging(["LAB_REPLAY": run.file.path]) { $1 }.map { "\($0)=\($1)" }
    let words = ["exec", "env"] + variables.sorted() + launch.interpreter + [run.program, "\(run.handler)"]
    let script = run.file(ending: "pdb.sh")
    try (words.map(\.asShellWord).joined(separator: " ") + "\n").write(
      to: script, atomically: true, encoding: .utf8)
    return DebuggerInstructions(
      command: "sh " + run.shown(script),
      notes: (
        "In pdb:",
        [
          "  `n` runs a line, `s` steps into a call, `pp vars(self)` shows the node, and `q` quits.",
          "  `c` continues to the next `breakpoint()` in your code, or to an exception.",
        ].map { Screen.wrapped($0) }
      ))
  }
}
