import CourseFiles
import Foundation
import LabKit
import Platform

/// LabKit as the compiler leaves it: the module that a week imports, and the object files that it is linked with.
///
/// To compile it takes most of a minute. The build of `lab` has done so already: what it left is taken over where it fits,
/// so that a student's first test waits for the student's own code alone.
package struct CompiledLabKit: Sendable {
  /// In the course's folder.
  let path: String
  /// The names of the object files.
  let objects: [String]

  /// Finds it in a course, or makes it. Nobody else may build in that course meanwhile.
  ///
  /// - Throws: A `LabError` if it has to be compiled and cannot be: no fault of the student's.
  init(in course: any Workspace) throws {
    let files = FileManager.default
    let builds = course.hidden.appendingPathComponent("build")
    let sources = course.hidden.appendingPathComponent("LabKit")
    let folder = builds.appendingPathComponent(try Self.name(for: sources))
    if !files.fileExists(atPath: folder.path) {
      let draft = builds.appendingPathComponent("LabKit-draft")
      try Self.write(from: sources, to: draft)
      for old in try files.contentsOfDirectory(atPath: builds.path)
      where old.hasPrefix("LabKit-") && old != draft.lastPathComponent {
        try files.removeItem(at: builds.appendingPathComponent(old))
      }
      try files.moveItem(at: draft, to: folder)
    }
    path = ".lab/build/\(folder.lastPathComponent)"
    objects = try files.contentsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(".o") }.sorted()
  }

  /// Fills a folder with the module and the objects of LabKit's package, for the current toolchain.
  package static func write(from sources: URL, to folder: URL) throws {
    try FileManager.default.makeEmptyFolder(at: folder)
    if try takeOver(sources, to: folder) { return }
    // What was copied before this compiler refused it would be in the way.
    try FileManager.default.makeEmptyFolder(at: folder)
    try LabKitCompiler.cachedProducts(of: sources, named: name(for: sources), orIn: folder)?.copy(to: folder)
    try wrapModule(in: folder)
  }

  /// Whether the current toolchain can use the LabKit that was compiled with this program.
  package static func isPrebuiltUsable() throws -> Bool {
    let folder = FileManager.default.temporaryDirectory.appendingPathComponent("lab-kit-\(UUID())")
    try FileManager.default.makeEmptyFolder(at: folder)
    defer { try? FileManager.default.removeItem(at: folder) }
    return try takeOver(CourseFiles.folder().appendingPathComponent("LabKit"), to: folder)
  }

  /// Differs with the sources and with the toolchain.
  private static func name(for sources: URL) throws -> String {
    let digest = Mixing.combine(
      try SourceFiles.digest(in: sources), stableHash(try Toolchain.current().identity))
    return "LabKit-\(String(digest, radix: 16))"
  }

  /// Copies what the build of `lab` made, if it made it of these sources and this compiler can read it.
  private static func takeOver(_ sources: URL, to folder: URL) throws -> Bool {
    guard let products = try LabKitProducts.prebuilt(of: sources) else { return false }
    try products.copy(to: folder)
    let probe = folder.appendingPathComponent("probe.swift")
    let cache = folder.appendingPathComponent("ModuleCache")
    try Data("import LabKit\n".utf8).write(to: probe)
    defer { for file in [probe, cache] { try? FileManager.default.removeItem(at: file) } }
    let words = [try Toolchain.current().usersCompiler.path, "-typecheck", "-I", folder.path, probe.path]
    let cachePath = (SwiftLanguage.sharedModuleCache ?? cache).path
    guard try Tool.run(words + ["-module-cache-path", cachePath], printingTo: nil) else { return false }
    try wrapModule(in: folder)
    return true
  }

  /// A debugger finds the types there.
  private static func wrapModule(in folder: URL) throws {
    let module = folder.appendingPathComponent(LabKitProducts.moduleName).path
    try Tool.output(of: [
      Toolchain.current().usersCompiler.path, "-frontend", "-modulewrap", module, "-o", module + ".o",
    ])
  }
}
