import CourseFiles
import Foundation
import Platform

/// LabKit's module and object files, wherever a build system has put them.
package struct LabKitProducts {
  static let moduleName = "LabKit.swiftmodule"

  /// The module's file.
  package let module: URL
  /// The object files with its code.
  package let objects: [URL]

  /// Finds the products of LabKit's package `sources` in a folder; nil if they are not there.
  ///
  /// | Made by | Module | Objects |
  /// | --- | --- | --- |
  /// | SwiftPM's native build | `Modules/LabKit.swiftmodule` | `LabKit.build/FILE.swift.o` |
  /// | Swift Build | `LabKit.swiftmodule/TRIPLE.swiftmodule` | `LabKit.o` |
  /// | `lab` | `LabKit.swiftmodule` | either kind, beside the module |
  package init?(in folder: URL, sources: URL) throws {
    let files = FileManager.default
    func existing(_ paths: [String]) -> [URL] {
      paths.map { folder.appendingPathComponent($0) }.filter { files.fileExists(atPath: $0.path) }
    }
    guard let found = existing(["Modules/\(Self.moduleName)", Self.moduleName]).first else { return nil }
    let inside = (try? files.contentsOfDirectory(atPath: found.path)) ?? []
    module = inside.first { $0.hasSuffix(".swiftmodule") }.map { found.appendingPathComponent($0) } ?? found
    // By the sources' names, because a build folder keeps the objects of files that were renamed.
    let names = try SourceFiles.all(in: sources.appendingPathComponent("Sources"))
      .filter { $0.hasSuffix(".swift") }.map { URL(fileURLWithPath: $0).lastPathComponent + ".o" }
    let layouts = [["LabKit.o"], names, names.map { "LabKit.build/" + $0 }]
    guard let complete = layouts.first(where: { existing($0).count == $0.count }) else { return nil }
    objects = existing(complete)
  }

  /// The products that were built or installed with this program; nil if they were made from other sources.
  package static func prebuilt(of sources: URL) throws -> LabKitProducts? {
    guard let own = CourseFiles.own?.appendingPathComponent("LabKit"),
      try SourceFiles.digest(in: own) == SourceFiles.digest(in: sources)
    else { return nil }
    return try LabKitProducts(in: InstallLayout.current.compiledLabKit, sources: sources)
      ?? LabKitProducts(in: CurrentProcess.executable.deletingLastPathComponent(), sources: sources)
  }

  /// Copies them side by side into a folder.
  package func copy(to folder: URL) throws {
    let copies = [(module, Self.moduleName)] + objects.map { ($0, $0.lastPathComponent) }
    for (file, name) in copies {
      try FileManager.default.copyItem(
        at: file.resolvingSymlinksInPath(), to: folder.appendingPathComponent(name))
    }
  }
}
