import Foundation
import Platform
import Runner

/// Nodes in Swift, which are compiled and linked with LabKit.
struct SwiftLanguage: ProgrammingLanguage {
  let name: String = "Swift"
  let layout: SourceLayout = SourceLayout(
    subfolder: nil, sourceFolder: "Sources/", testFolder: "Tests/", sourceSuffix: ".swift",
    manifest: "Package.swift", generatedFolders: [".build"], programSuffix: "", moduleName: { $0 },
    entryPointName: { $0.product + "/" })
  let jplagName: String = "swift"
  let processorTimeFactor: Int = 1
  let hasOptimisedBuild: Bool = true
  let isInterpreted: Bool = false
  let terms: (timerHandler: String, unorderedCollection: Text) = ("timerFired", "a set or dictionary")
  let minVersion: LanguageVersion = LanguageVersion(6, 0)
  let toolsSelection: String = "with its swiftc first on the PATH"

  func tools() throws -> LanguageTools {
    let toolchain = try Toolchain.current()
    return LanguageTools(version: toolchain.version, root: toolchain.root)
  }

  /// Every course folder has LabKit's sources already.
  func prepare(_ course: any Workspace) {}

  func library(in course: any Workspace) -> URL { course.hidden.appendingPathComponent("LabKit") }

  func build(_ job: BuildJob) throws -> BuiltProgram {
    try ProgramCache.current?.program(for: job, in: self) { try compile(job) } ?? compile(job)
  }

  private func compile(_ job: BuildJob) throws -> BuiltProgram {
    ProgramCache.record(.compiled, job)
    let digests = try job.sourceDigests()
    let sources = BuiltSources(products: job.products, digests: digests)
    try sources.removeOutdatedObjects()
    let compilation = WeekCompilation(
      suite: job.suite, configuration: job.configuration, sources: digests.keys.sorted(),
      replaced: try SourceFiles.all(in: job.products.appendingPathComponent(BuildJob.replacementsFolder)),
      labKit: try CompiledLabKit(in: job.course), place: job.place,
      sharedModuleCache: job.isConfined ? nil : Self.sharedModuleCache)
    try compilation.prepare(in: job.course)
    for module in job.suite.modules {
      try job.handOver(job.products.appendingPathComponent("\(module).build"))
    }
    let toolchain = try Toolchain.current()
    let compiler = (job.isConfined ? toolchain.compiler : toolchain.usersCompiler).path
    let commands = compilation.moduleCommands + [compilation.programCommand]
    for command in commands {
      // lld is faster. If it fails, the default linker decides and reports, as it does in grading.
      let triesLLD = command == commands.last && !job.isConfined && toolchain.hasLLD
      if triesLLD, try job.run([compiler] + command + ["-use-ld=lld"]).succeeded { continue }
      let result = try job.run([compiler] + command)
      guard !result.succeeded else { continue }
      let log = BuildLog(text: result.output, folder: URL(fileURLWithPath: "\(job.place)/\(job.suite.week)"))
      var failure = BuildFailure(errors: log.errors, logFile: job.logFile)
      failure.versionNeeds = try versionNeeds(
        ofFiles: digests.keys.sorted().filter { layout.isStudentSource($0, of: job.suite) },
        in: job.course.folder(of: job.suite))
      throw failure
    }
    // After an edit during the build, it is not known which version was compiled.
    if try job.sourceDigests() == digests { try sources.noteBuilt() }
    return BuiltProgram(
      path: job.products.appendingPathComponent(job.suite.product).path,
      forbiddenUses: try ForbiddenSymbols.uses(
        inObjectsAt: compilation.objects.map(job.products.appendingPathComponent)))
  }

  /// The compiler keeps the modules of different toolchains and options apart. Nil if the user has no cache.
  static var sharedModuleCache: URL? { InstallLayout.cacheFolder("ModuleCache") }

  /// `prepare` has compiled it.
  func precompileLibrary(in course: any Workspace) {}

  func launch(_ program: String, isSandboxed: Bool, usesRandomHashing: Bool) throws -> ProgramLaunch {
    // The sandbox lacks the backtracer, so a trap there prints only its message.
    var environment = ["SWIFT_BACKTRACE": isSandboxed ? "enable=no" : Self.backtraceSettings]
    if !usesRandomHashing { environment["SWIFT_DETERMINISTIC_HASHING"] = "1" }
    environment["LD_LIBRARY_PATH"] = ProcessInfo.processInfo.environment["LD_LIBRARY_PATH"]
    return ProgramLaunch(
      environment: environment, mounts: isSandboxed ? [try Toolchain.current().runtimeLibraries] : [])
  }

  func crash(printed: String, signal: Int32, reason: Text?) -> (text: Text, place: String?) {
    let report = CrashReport(printed: printed, signal: signal, reason: reason)
    return (report.text, report.place)
  }

  func isCrashing(printed: String) -> Bool { printed.contains("*** Signal ") }

  func stack(in printed: String) -> [StudentCall] { CrashReport.studentStack(in: printed) }

  func studentPlace(_ place: String) -> String? { CrashReport.studentPlace(place) }

  /// Asks the runtime for the stack of a trap: 30 ms, or half a second where the stack has overflowed.
  private static let backtraceSettings: String = {
    let settings = [
      "enable": "yes", "color": "no", "interactive": "no", "threads": "crashed", "registers": "none",
      "images": "none", "sanitize": "no", "limit": "24", "top": "4", "output-to": "stderr",
      "swift-backtrace": try? Toolchain.current().backtracer,
    ]
    return settings.compactMap { name, value in value.map { "\(name)=\($0)" } }.sorted().joined(
      separator: ",")
  }()
}
