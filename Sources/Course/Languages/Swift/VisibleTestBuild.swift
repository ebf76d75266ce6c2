import Foundation
import LabKit
import Platform

/// Compiles a visible test against the compiled LabKit. `swift test` would first compile LabKit again, which takes minutes.
struct VisibleTestBuild {
  let week: any WeekPackage
  let course: any Workspace
  let layout: SourceLayout

  /// Swift Testing documents this entry point for build systems other than SwiftPM.
  private static let entryPoint: String =
    #"import Testing; @main enum LabTests { static func main() async { await __swiftPMEntryPoint() as Never } }"#

  private var folder: URL { course.folder(of: week).resolvingSymlinksInPath() }

  /// The path of a program that has the test function with this name; nil if no file declares it.
  ///
  /// - Throws: A `BuildFailure` if the code does not build.
  func program(with function: String) throws -> String? {
    var sources: [String: String] = [:]
    for path in try SourceFiles.all(in: folder) where path.hasSuffix(layout.sourceSuffix) {
      sources[path] = String(
        decoding: try Data(contentsOf: folder.appendingPathComponent(path)), as: UTF8.self)
    }
    let tests = sources.filter { $0.key.hasPrefix(layout.testFolder) }
    let declaring = tests.filter { $0.value.contains(function + "(") }.keys.sorted()
    guard !declaring.isEmpty else { return nil }
    let helpers = tests.filter { !$0.value.contains("@Test") }.keys

    return try FileLock.holding(course.hidden.appendingPathComponent("build.lock").path) {
      let labKit = try CompiledLabKit(in: course)
      let products = try productsFolder(for: [labKit.path] + sources.map { $0 + $1 }.sorted())
      let program = products.appendingPathComponent(Self.digest(of: declaring)).path
      guard !FileManager.default.fileExists(atPath: program) else { return program }
      let library = course.folder.appendingPathComponent(labKit.path)
      let cache = SwiftLanguage.sharedModuleCache ?? products.appendingPathComponent("ModuleCache")
      let search = ["-I", products.path, "-I", library.path, "-module-cache-path", cache.path]
      var objects = labKit.objects.map { library.appendingPathComponent($0).path }
      for (module, prefix) in zip(week.modules, layout.moduleFolders(of: week)) {
        let object = products.appendingPathComponent(module + ".o").path
        try compile(
          sources.keys.filter { $0.hasPrefix(prefix) },
          search + ["-module-name", module, "-enable-testing", "-emit-module", "-c", "-o", object])
        objects.append(object)
      }
      let main = products.appendingPathComponent("LabTests.swift")
      try Data(Self.entryPoint.utf8).write(to: main)
      let draft = program + ".partial"
      let link = search + objects + [main.path, "-module-name", "VisibleTests", "-o", draft]
      // All test files take four times as long, so they are compiled only if these depend on them.
      do { try compile(Set(declaring + helpers), link) } catch is BuildFailure {
        try compile(tests.keys, link)
      }
      try FileSystem.rename(draft, to: program)
      return program
    }
  }

  /// The folder for what is built from these inputs. It replaces that of earlier inputs.
  private func productsFolder(for inputs: [String]) throws -> URL {
    let parent = course.hidden.appendingPathComponent("build/\(week.week)-tests")
    let products = parent.appendingPathComponent(Self.digest(of: inputs))
    if !FileManager.default.fileExists(atPath: products.path) {
      for folder in [parent, products] { try FileManager.default.makeEmptyFolder(at: folder) }
    }
    return products
  }

  private func compile(_ paths: some Sequence<String>, _ options: [String]) throws {
    let command = [
      try Toolchain.current().usersCompiler.path, "-swift-version", "6", "-package-name", week.week,
      "-DDEBUG",
      "-whole-module-optimization", "-parse-as-library",
    ]
    let files = paths.sorted().map { folder.appendingPathComponent($0).path }
    let log = try Tool.memoryFile()
    guard try Tool.run(command + options + files, printingTo: log) else {
      throw BuildFailure(errors: BuildLog(text: try Tool.text(of: log), folder: folder).errors)
    }
  }

  private static func digest(of texts: [String]) -> String {
    String(stableHash(texts.joined(separator: "\n")), radix: 16)
  }
}
