import CourseFiles
import Foundation
import LabKit
import Platform

/// LabKit as the compiler leaves it: the module that a week imports, and the object files that it is linked with.
///
/// To compile it takes most of a minute. The build of `lab` has done so already: what it left beside the executable is taken
/// over where it fits, so that a student's first test waits for the student's own code alone.
struct CompiledLabKit: Sendable {
  /// In the course's folder.
  let path: String
  /// The names of the object files.
  let objects: [String]

  /// Finds it in a course, or makes it. Nobody else may build in that course meanwhile.
  ///
  /// - Throws: A `LabError` if it has to be compiled and cannot be: no fault of the student's.
  init(in course: Course, printingTo log: FileHandle) throws {
    let files = FileManager.default
    let builds = course.hidden.appendingPathComponent("build")
    let sources = course.hidden.appendingPathComponent("LabKit")
    let digest = Mixing.combine(
      try Course.digest(ofFilesIn: sources), stableHash(try Toolchain.version.get()))
    let folder = builds.appendingPathComponent("LabKit-\(String(digest, radix: 16))")
    if !files.fileExists(atPath: folder.path) {
      let draft = builds.appendingPathComponent("LabKit-draft")
      try Self.makeEmpty(draft)
      if try !Self.takeOver(sources, to: draft) {
        // What was copied before this compiler refused it would be in the way.
        try Self.makeEmpty(draft)
        try Self.compile(sources, to: draft, printingTo: log)
      }
      for old in try files.contentsOfDirectory(atPath: builds.path)
      where old.hasPrefix("LabKit-") && old != draft.lastPathComponent {
        try files.removeItem(at: builds.appendingPathComponent(old))
      }
      try files.moveItem(at: draft, to: folder)
    }
    path = ".lab/build/\(folder.lastPathComponent)"
    objects = try files.contentsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(".o") }.sorted()
  }

  private static func makeEmpty(_ folder: URL) throws {
    try? FileManager.default.removeItem(at: folder)
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
  }

  /// Copies what the build of `lab` made, if it made it of these sources and this compiler can read it.
  private static func takeOver(_ sources: URL, to folder: URL) throws -> Bool {
    let products = CurrentProcess.executable.deletingLastPathComponent()
    let brought = products.appendingPathComponent("distributed-lab_CourseFiles.resources/LabKit")
    guard FileManager.default.fileExists(atPath: brought.path),
      try Course.digest(ofFilesIn: brought) == Course.digest(ofFilesIn: sources),
      (try? copy(products, to: folder)) != nil
    else { return false }
    let probe = folder.appendingPathComponent("probe.swift")
    try Data("import LabKit\n".utf8).write(to: probe)
    defer { try? FileManager.default.removeItem(at: probe) }
    return try Toolchain.run(
      [Toolchain.compiler().path, "-typecheck", "-I", folder.path, probe.path], printingTo: .nullDevice)
  }

  private static func compile(_ sources: URL, to folder: URL, printingTo log: FileHandle) throws {
    let scratch = folder.appendingPathComponent("scratch")
    let words = [
      try Toolchain.swift().path, "build", "--package-path", sources.path, "--scratch-path", scratch.path,
      "--configuration", "release",
    ]
    guard try Toolchain.run(words, printingTo: log) else {
      throw LabError("LabKit does not build, which is no fault of yours. The log is in .lab/build.log")
    }
    try copy(scratch.appendingPathComponent("release"), to: folder)
    try FileManager.default.removeItem(at: scratch)
  }

  /// Takes from a package's build what others need of LabKit.
  private static func copy(_ products: URL, to folder: URL) throws {
    let files = FileManager.default
    let built = products.appendingPathComponent("LabKit.build")
    let module = folder.appendingPathComponent("LabKit.swiftmodule")
    try files.copyItem(at: products.appendingPathComponent("Modules/LabKit.swiftmodule"), to: module)
    for object in try files.contentsOfDirectory(atPath: built.path) where object.hasSuffix(".swift.o") {
      try files.copyItem(
        at: built.appendingPathComponent(object), to: folder.appendingPathComponent(object))
    }
    // A debugger finds the types there.
    let wrapped = folder.appendingPathComponent("LabKit.swiftmodule.o").path
    let words = [try Toolchain.compiler().path, "-frontend", "-modulewrap", module.path, "-o", wrapped]
    guard try Toolchain.run(words, printingTo: .nullDevice) else {
      throw LabError("the compiler cannot read \(module.path)")
    }
  }
}
