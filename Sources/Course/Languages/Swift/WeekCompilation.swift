import Foundation
import Localization

/// The compiler's commands that make a week's program of its sources.
///
/// `lab test` and `lab grade` compile in the same way: every Swift file of the week's module, then the entry point, with
/// LabKit and nothing else. What more a student's Package.swift says is for editors and for `swift test`.
struct WeekCompilation {
  let suite: any WeekPackage
  let configuration: BuildConfiguration
  /// The paths of the sources in the week's package: `Sources/Raft/Raft.swift`.
  let sources: [String]
  /// Those of them that are in the folder of replacements.
  let replaced: [String]
  let labKit: CompiledLabKit
  /// The course's folder, as the compiler sees it.
  let place: String
  /// The cache of Clang modules that the user's builds share; nil for one of this build's own.
  let sharedModuleCache: URL?

  /// The object file of a source, in the folder of products: `Raft.build/Raft.swift.o`. Nil for what is no source of a module.
  static func object(of source: String) -> String? {
    let parts = source.split(separator: "/")
    guard parts.count >= 3, parts[0] == "Sources", let name = parts.last, name.hasSuffix(".swift") else {
      return nil
    }
    return "\(parts[1]).build/\(name).o"
  }

  private var products: String { "\(place)/\(BuildJob.products(of: suite, configuration))" }

  private func sources(of module: String) -> [String] {
    sources.filter { $0.hasPrefix("Sources/\(module)/") }
  }

  /// The object files of the week's own modules, in the folder of products.
  var objects: [String] { suite.modules.flatMap(sources(of:)).compactMap(Self.object(of:)) }

  /// Writes down where the compiler is to put what it makes of each source.
  ///
  /// - Throws: A `BuildFailure` if there is nothing to compile.
  func prepare(in course: any Workspace) throws {
    let folder = course.folder.appendingPathComponent(BuildJob.products(of: suite, configuration))
    for module in suite.modules + [suite.product] where sources(of: module).isEmpty {
      let missing: Text =
        """
        \(suite.week)/Sources/\(module) holds no Swift file. Type `lab start \(suite.week)`: it adds what \
        is missing and leaves your files as they are
        """
      throw BuildFailure(errors: [missing], logFile: nil)
    }
    for module in suite.modules {
      var map = ["": ["swift-dependencies": "\(products)/\(module).build/module.swiftdeps"]]
      for source in sources(of: module) {
        guard let object = Self.object(of: source) else { continue }
        let stem = "\(products)/\(object.dropLast(2))"
        map[path(of: source)] = [
          "object": "\(stem).o", "swift-dependencies": "\(stem).swiftdeps", "diagnostics": "\(stem).dia",
        ]
      }
      try FileManager.default.createDirectory(
        at: folder.appendingPathComponent("\(module).build"), withIntermediateDirectories: true)
      try JSONEncoder().encode(map).write(to: folder.appendingPathComponent("\(module).json"))
    }
  }

  /// The commands that compile the week's own modules, in order, without the compiler's own path.
  var moduleCommands: [[String]] {
    // The visible tests are linked with the unoptimised objects.
    let options =
      configuration == .debug
      ? ["-incremental", "-enable-batch-mode", "-enable-testing"]
      : ["-whole-module-optimization", "-num-threads", jobs]
    return suite.modules.map { module in
      common + [
        "-module-name", module, "-parse-as-library", "-emit-module", "-emit-module-path",
        "\(products)/\(module).swiftmodule", "-output-file-map", "\(products)/\(module).json", "-c",
      ] + options + paths(of: module)
    }
  }

  /// The command that compiles the entry point, and links the program.
  var programCommand: [String] {
    // The driver puts each module's types there, for a debugger to find.
    let types = configuration == .debug ? suite.modules.map { "\(products)/\($0).o" } : []
    return common + ["-module-name", String(suite.product.map { $0 == "-" ? "_" : $0 })]
      + paths(of: suite.product)
      + types + linkedObjects + ["-o", "\(products)/\(suite.product)"]
  }

  /// The paths of the object files of the week's modules and of LabKit.
  var linkedObjects: [String] {
    objects.map { "\(products)/\($0)" } + labKit.objects.map { "\(place)/\(labKit.path)/\($0)" }
  }

  private var jobs: String { "\(ProcessInfo.processInfo.activeProcessorCount)" }

  private func paths(of module: String) -> [String] {
    sources(of: module).map(path)
  }

  private func path(of source: String) -> String {
    let folder =
      replaced.contains(source) ? "\(products)/\(BuildJob.replacementsFolder)" : "\(place)/\(suite.week)"
    return "\(folder)/\(source)"
  }

  /// The options of every command.
  var common: [String] {
    [
      "-swift-version", "6", "-package-name", suite.week,
      configuration == .debug ? "-g" : "-gline-tables-only", "-j", jobs, "-I", products, "-I",
      "\(place)/\(labKit.path)", "-module-cache-path", sharedModuleCache?.path ?? "\(products)/ModuleCache",
      // Without it nobody can say which functions were at work when an optimised program trapped.
      "-Xcc", "-fno-omit-frame-pointer",
      // What traps in one configuration traps in the other, with the same words.
      "-DDEBUG", "-assert-config", "Debug", configuration == .debug ? "-Onone" : "-O",
    ]
  }
}
