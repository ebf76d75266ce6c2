import CourseFiles
import Foundation
import Platform

/// LabKit as a shared library, which a program in another language loads to get the engine, and labkit's C code beside it.
package enum EngineLibrary {
  private static let fileName: String = "libLabKit.so"

  /// The library of the course folder that a program was built in.
  static func file(for program: String) -> URL {
    var hidden = URL(fileURLWithPath: program)
    while hidden.lastPathComponent != ".lab", hidden.pathComponents.count > 1 {
      hidden.deleteLastPathComponent()
    }
    return hidden.appendingPathComponent("engine/" + fileName)
  }

  /// Copies it into a course folder with its runtime, because the sandbox's user may be unable to read `lab`'s folder.
  static func install(in course: any Workspace, isForced: Bool = false) throws {
    try course.refresh(
      course.hidden.appendingPathComponent("engine"), version: version.get(), isForced: isForced
    ) { folder in
      try write(to: folder)
      for library in SwiftRuntime.libraries where !library.lastPathComponent.contains("Foundation") {
        try FileManager.default.copyProgram(
          at: library, to: folder.appendingPathComponent(library.lastPathComponent))
      }
    }
  }

  /// What `LAB_ENGINE` is outside a course folder, for a program that needs only labkit's C code.
  package static let fileOutsideCourse: Result<URL, any Error> = Result {
    let installed = InstallLayout.current.libraries.appendingPathComponent(fileName)
    if FileManager.default.fileExists(atPath: installed.path) { return installed }
    struct Cache: Workspace {
      let folder: URL = InstallLayout.cache.appendingPathComponent("checks")
    }
    let folder = Cache().hidden.appendingPathComponent("engine")
    try FileManager.default.createDirectory(at: Cache().hidden, withIntermediateDirectories: true)
    try Cache().refresh(folder, version: version.get()) {
      try write(PythonExtension.fileName, to: $0) { try PythonExtension.compile(to: $1) }
    }
    return folder.appendingPathComponent(fileName)
  }

  /// The engine's behaviour depends only on its sources, and its code on the processor.
  private static let version: Result<String, any Error> = Result {
    #if arch(arm64)
      let processor = "arm64"
    #else
      let processor = "x86_64"
    #endif
    return try
      "\(processor)-\(SourceFiles.digest(in: sources()))-\(SourceFiles.digest(in: PythonExtension.sources()))"
  }

  private static func sources() throws -> URL {
    try (CourseFiles.own ?? CourseFiles.folder()).appendingPathComponent("LabKit")
  }

  /// Writes the libraries into a folder. A `lab` that is not installed builds them, which needs the toolchain.
  package static func write(to folder: URL) throws {
    try write(fileName, to: folder) { try link($0, to: $1) }
    try write(PythonExtension.fileName, to: folder) { try PythonExtension.compile(to: $1) }
  }

  private static func write(_ fileName: String, to folder: URL, build: (LabKitProducts, URL) throws -> Void)
    throws
  {
    let target = folder.appendingPathComponent(fileName)
    let installed = InstallLayout.current.libraries.appendingPathComponent(fileName)
    if FileManager.default.fileExists(atPath: installed.path) {
      return try FileManager.default.copyProgram(at: installed, to: target)
    }
    guard let products = try LabKitProducts.prebuilt(of: sources()) else {
      throw LabError(translatable: "\(installed.path) is missing. Install lab again")
    }
    guard let cache = ProgramCache.current else { return try build(products, target) }
    let shared = try cache.file(named: "\(version.get())-\(fileName)") { try build(products, $0) }
    try FileManager.default.copyProgram(at: shared, to: target)
  }

  private static func link(_ products: LabKitProducts, to target: URL) throws {
    // The compiler writes a file beside the objects, and their folder may be another user's.
    let scratch = FileManager.default.temporaryDirectory.appendingPathComponent("lab-link-\(UUID())")
    FileSystem.makePrivateFolder(scratch.path)
    defer { try? FileManager.default.removeItem(at: scratch) }
    try products.copy(to: scratch)
    let objects = products.objects.map { scratch.appendingPathComponent($0.lastPathComponent) }
    let besideRuntime = ["-no-toolchain-stdlib-rpath", "-Xlinker", "-rpath", "-Xlinker", "$ORIGIN"]
    try Tool.output(
      of: [
        Toolchain.current().usersCompiler.path, "-emit-library", "-Xlinker", "--strip-debug", "-o",
        target.path,
      ]
        + objects.map(\.path) + (SwiftRuntime.libraries.isEmpty ? [] : besideRuntime))
  }
}
