import Curriculum
import Foundation
import Languages

extension ExerciseFolder {
  private static let patchFolders: [String] = ["mutants", "variants", "shortcuts"]
  /// These have a folder of patches per stage.
  private static let stepFolders: [String] = ["steps", "step-mutants"]
  private static let solutionFolders: [String] = ["solution", "designs"]

  /// The paths of the files that students get as they are. A file that `lab` does not know stays private.
  package func publicPaths() throws -> [String] {
    let pagesAndCode = try SourceFiles.all(in: url).filter(Self.isInPageOrCode)
    return try Set(pagesAndCode + checkFiles.keys + imagePaths()).subtracting(privatePaths).sorted()
  }

  /// The paths of the files that have no effect, apart from those whose name or folder begins with "_".
  package func ignoredPaths() throws -> [String] {
    let used = try Set(publicPaths() + catalogPaths() + [Self.manifestName]).union(privatePaths)
    return try SourceFiles.all(in: url).filter { path in
      let parts = path.split(separator: "/").map(String.init)
      let isInLanguage = parts.count > 2 && ProgrammingLanguages.all.contains { $0.id == parts[1] }
      let isInPatchFolder =
        Self.patchFolders.contains(parts[0]) && parts.count == 3
        || Self.stepFolders.contains(parts[0]) && parts.count == 4
      let isPatch = isInPatchFolder && path.hasSuffix(".patch")
      let isAuthorsCode = isInLanguage && (isPatch || Self.solutionFolders.contains(parts[0]))
      return !used.contains(path) && !isAuthorsCode && !Self.isDraft(path)
    }
  }

  static func isInPageOrCode(_ path: String) -> Bool {
    pageAndCodeNames.contains(String(path.prefix { $0 != "/" })) && !isEditorBackup(path)
  }

  static func isInPrivateFolder(_ path: String) -> Bool {
    ([privateFolder] + patchFolders + stepFolders + solutionFolders).contains { path.hasPrefix($0 + "/") }
  }

  /// The paths of its translations, which may include those of private checks.
  package func catalogPaths() -> [String] {
    CourseLanguage.allCases.map { "Messages/\($0.rawValue).po" }.filter(exists)
  }

  /// Writes a copy without the solution into `exercises/NAME` in a folder, and returns that copy.
  ///
  /// Without the private checks, it has neither the manifest nor the translations, because both mention them.
  @discardableResult
  package func copy(into parent: URL, withPrivateChecks: Bool) throws -> URL {
    let target = parent.appendingPathComponent("\(Self.parentName)/\(name)")
    try FileManager.default.makeEmptyFolder(at: target)
    let others = catalogPaths() + privatePaths + [Self.manifestName].filter(exists)
    for path in try publicPaths() + (withPrivateChecks ? others : []) {
      let asRead = sources[path].map { Data($0.utf8) } ?? dataFiles[path]?.contents
      let content = try asRead ?? Data(contentsOf: url.appendingPathComponent(path))
      try Course.writeWhole(content, to: target.appendingPathComponent(path))
    }
    return target
  }

  private func exists(_ path: String) -> Bool {
    FileManager.default.fileExists(atPath: url.appendingPathComponent(path).path)
  }

}
