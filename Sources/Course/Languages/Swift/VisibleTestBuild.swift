import Foundation
import LabKit
import Platform

/// Links a visible test with the objects of the week's own build. `swift test` would compile LabKit again, which takes minutes.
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
    let sources = try self.sources()
    let tests = sources.filter { $0.key.hasPrefix(layout.testFolder) }.mapValues {
      String(decoding: $0, as: UTF8.self)
    }
    let declaring = tests.filter { $0.value.contains(function + "(") }.keys.sorted()
    guard !declaring.isEmpty else { return nil }
    let helpers = tests.filter { !$0.value.contains("@Test") }.keys

    return try FileLock.holding(course.hidden.appendingPathComponent("build.lock").path) {
      let compilation = WeekCompilation(
        suite: week, configuration: .debug, sources: sources.keys.sorted(), replaced: [],
        labKit: try CompiledLabKit(in: course), place: course.folder.resolvingSymlinksInPath().path,
        sharedModuleCache: SwiftLanguage.sharedModuleCache)
      let digests = sources.mapValues { stableHash($0) }
      let interfaces = try compileModules(compilation, digests: digests)
      // An edit inside a function changes no interface, so the compiled tests stay.
      let products = try productsFolder(
        for: [compilation.labKit.path] + interfaces + tests.map { $0 + $1 }.sorted())
      let name = Self.digest(of: declaring)
      let object = products.appendingPathComponent(name + ".o")
      if !FileManager.default.fileExists(atPath: object.path) {
        // All test files take four times as long, so they are compiled only if these depend on them.
        do { try compileTests(Set(declaring + helpers), with: compilation, to: object) } catch is BuildFailure
        {
          try compileTests(tests.keys, with: compilation, to: object)
        }
      }
      let version = Self.digest(of: digests.map { "\($0) \($1)" }.sorted())
      let program = try soleFolder(named: version, in: products.appendingPathComponent("programs"))
        .appendingPathComponent(name).path
      if !FileManager.default.fileExists(atPath: program) {
        try link([object.path] + compilation.linkedObjects, to: program)
      }
      return program
    }
  }

  private func sources() throws -> [String: Data] {
    try SourceFiles.all(in: folder).filter { $0.hasSuffix(layout.sourceSuffix) }
      .reduce(into: [:]) { $0[$1] = try Data(contentsOf: folder.appendingPathComponent($1)) }
  }

  /// Brings the modules' objects up to date, which they are unless the program came from the cache. Returns a digest of each interface.
  private func compileModules(_ compilation: WeekCompilation, digests: [String: UInt64]) throws -> [String] {
    let products = course.folder.appendingPathComponent(BuildJob.products(of: week, .debug))
    let built = BuiltSources(products: products, digests: digests)
    if !built.isCurrent {
      try compilation.prepare(in: course)
      try built.removeOutdatedObjects()
      try compilation.moduleCommands.forEach(run)
      // After an edit during the build, it is not known which version was compiled.
      if try sources().mapValues({ stableHash($0) }) == digests { try built.noteBuilt() }
    }
    return try week.modules.map {
      SHA256.hexadecimal(try Data(contentsOf: products.appendingPathComponent($0 + ".swiftmodule")))
    }
  }

  private func compileTests(_ paths: some Sequence<String>, with compilation: WeekCompilation, to object: URL)
    throws
  {
    let main = object.deletingLastPathComponent().appendingPathComponent("LabTests.swift")
    try Data(Self.entryPoint.utf8).write(to: main)
    let files = paths.sorted().map { folder.appendingPathComponent($0).path } + [main.path]
    let draft = object.path + ".partial"
    let options = [
      "-gnone", "-whole-module-optimization", "-parse-as-library", "-module-name", "VisibleTests",
    ]
    try run(compilation.common + options + files + ["-c", "-o", draft])
    try FileSystem.rename(draft, to: object.path)
  }

  private func link(_ objects: [String], to program: String) throws {
    let draft = program + ".partial"
    let command = objects + ["-o", draft]
    // lld is faster. If it fails, the default linker decides and reports.
    let isLinked = try Toolchain.current().hasLLD && (try? run(command + ["-use-ld=lld"])) != nil
    if !isLinked { try run(command) }
    try FileSystem.rename(draft, to: program)
  }

  /// The folder for what is built from these inputs.
  private func productsFolder(for inputs: [String]) throws -> URL {
    try soleFolder(
      named: Self.digest(of: inputs), in: course.hidden.appendingPathComponent("build/\(week.week)-tests"))
  }

  /// A folder that replaces all others in its parent.
  private func soleFolder(named name: String, in parent: URL) throws -> URL {
    let child = parent.appendingPathComponent(name)
    if !FileManager.default.fileExists(atPath: child.path) {
      for folder in [parent, child] { try FileManager.default.makeEmptyFolder(at: folder) }
    }
    return child
  }

  private func run(_ arguments: [String]) throws {
    let log = try Tool.memoryFile()
    guard try Tool.run([Toolchain.current().usersCompiler.path] + arguments, printingTo: log) else {
      throw BuildFailure(errors: BuildLog(text: try Tool.text(of: log), folder: folder).errors)
    }
  }

  private static func digest(of texts: [String]) -> String {
    String(stableHash(texts.joined(separator: "\n")), radix: 16)
  }
}
