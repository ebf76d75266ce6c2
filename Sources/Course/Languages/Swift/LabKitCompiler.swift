import Foundation
import Platform
import Synchronization

/// Compiles LabKit for a toolchain other than the one that built `lab`, once per user.
package enum LabKitCompiler {
  /// How far the compilation is.
  package enum Progress: Sendable {
    case started(toolchain: String)
    case running(seconds: Int)
    case finished
  }

  /// Shows the progress. Any command that builds a week may have to wait for LabKit, so there is one for the process.
  package static let observer = Mutex<@Sendable (Progress) -> Void>({ _ in })

  /// The products in the user's cache, compiled now if they are missing.
  ///
  /// If the cache cannot be written, this compiles into `fallback` and returns nil.
  static func cachedProducts(of sources: URL, named name: String, orIn fallback: URL) throws
    -> LabKitProducts?
  {
    let files = FileManager.default
    let cache = InstallLayout.cache
    try? files.createDirectory(at: cache, withIntermediateDirectories: true)
    guard let lock = try? FileLock.acquire(cache.appendingPathComponent("LabKit.lock").path) else {
      try compile(sources, in: fallback)
      return nil
    }
    defer { lock.close() }
    let folder = cache.appendingPathComponent(name)
    if let products = try LabKitProducts(in: folder, sources: sources) { return products }
    let draft = cache.appendingPathComponent("LabKit-draft")
    try files.makeEmptyFolder(at: draft)
    try compile(sources, in: draft)
    try? files.removeItem(at: folder)
    try files.moveItem(at: draft, to: folder)
    return try LabKitProducts(in: folder, sources: sources)
  }

  private static func compile(_ sources: URL, in folder: URL) throws {
    let toolchain = try Toolchain.current()
    let show = observer.withLock { $0 }
    let paths = try SourceFiles.all(in: sources).filter {
      $0.hasPrefix("Sources/") && $0.hasSuffix(".swift")
    }
    let moduleCache = folder.appendingPathComponent("ModuleCache")
    let words = [
      toolchain.usersCompiler.path, "-swift-version", "6", "-module-name", "LabKit", "-parse-as-library",
      "-O", "-g",
      "-whole-module-optimization", "-enable-default-cmo", "-Xcc", "-fno-omit-frame-pointer",
      "-module-cache-path",
      moduleCache.path, "-emit-module", "-emit-module-path",
      folder.appendingPathComponent(LabKitProducts.moduleName).path, "-c", "-o",
      folder.appendingPathComponent("LabKit.o").path,
    ]
    let logFile = folder.appendingPathComponent("build.log")
    try Data().write(to: logFile)
    let log = try FileHandle(forWritingTo: logFile)
    defer { try? log.close() }
    show(.started(toolchain: toolchain.release.map { "Swift \($0)" } ?? toolchain.version))
    defer { show(.finished) }
    let files = paths.map { sources.appendingPathComponent($0).path }
    guard try Tool.run(words + files, printingTo: log, tick: { show(.running(seconds: $0)) }) else {
      throw LabError(
        translatable: """
          LabKit does not compile with \(toolchain.version). This is not a problem in your code. Run `lab \
          doctor`; the compiler's output is in \(logFile.path)
          """)
    }
    try? FileManager.default.removeItem(at: moduleCache)
  }
}
