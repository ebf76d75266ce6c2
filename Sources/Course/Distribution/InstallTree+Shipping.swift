import CourseFolder
import Foundation
import Languages
import Platform

extension InstallTree {
  /// Writes the tree for another machine, and returns what that machine needs.
  package func writeForShipping(to layout: InstallLayout, isForStudents: Bool = true) throws
    -> SystemRequirements
  {
    try write(to: layout)
    let contributorPages = layout.courseFiles.appendingPathComponent(Manual.contributorFolder)
    if isForStudents, FileManager.default.fileExists(atPath: contributorPages.path) {
      try FileManager.default.removeItem(at: contributorPages)
    }
    if binaries == nil {
      // An installation can link it later, but a student may have no toolchain.
      try EngineLibrary.write(to: layout.libraries)
      try strip(layout)
    }
    return try SystemRequirements(of: layout)
  }

  /// Removes the symbols, which only a debugger of `lab` itself would use.
  private func strip(_ layout: InstallLayout) throws {
    func files(in folder: URL, ending suffix: String) throws -> [String] {
      try FileManager.default.contentsOfDirectory(atPath: folder.path).filter { $0.hasSuffix(suffix) }
        .map { "\(folder.path)/\($0)" }
    }
    let toolchains = try? Toolchain.current().root.appendingPathComponent("bin/llvm-objcopy")
    let candidates = [toolchains, Tool.find("objcopy")].compactMap { $0?.path }
    // A machine without a compiler has installed lab from an archive, which has no symbols.
    guard let objcopy = candidates.first(where: FileManager.default.isExecutableFile) else { return }
    for object in try files(in: layout.compiledLabKit, ending: ".o") {
      try Tool.output(of: [objcopy, "--strip-debug", object])
    }
    let bridge = layout.libraries.appendingPathComponent(BridgeProgram.fileName)
    for file in try [layout.program.path, bridge.path] + files(in: layout.libraries, ending: ".so") {
      try Tool.output(of: [objcopy, "--strip-all", file])
    }
  }
}
