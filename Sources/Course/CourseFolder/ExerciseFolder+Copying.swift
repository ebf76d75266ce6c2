import Curriculum
import Foundation
import Languages

extension ExerciseFolder {
  /// Nothing else is handed out, so a file that `lab` does not know stays private.
  private static let publicNames: [String] = [
    "README.md", "README.ko.md", "Handout", "Hints", "steps.tsv", "starter", CheckProgram.mainFile,
    CheckProgram.providedFile,
  ]

  /// The paths of the files that students get as they are.
  package func publicPaths() throws -> [String] {
    try Set(SourceFiles.all(in: url) + sources.keys).sorted().filter { path in
      Self.publicNames.contains(String(path.prefix { $0 != "/" })) && !Self.isEditorBackup(path)
    }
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
    let privatePaths = catalogPaths() + [CheckProgram.privateFile, Self.manifestName].filter(exists)
    for path in try publicPaths() + (withPrivateChecks ? privatePaths : []) {
      let content =
        try sources[path].map { Data($0.utf8) } ?? Data(contentsOf: url.appendingPathComponent(path))
      try Course.writeWhole(content, to: target.appendingPathComponent(path))
    }
    return target
  }

  private func exists(_ path: String) -> Bool {
    FileManager.default.fileExists(atPath: url.appendingPathComponent(path).path)
  }

  /// A starter is often made from the solution, which its backup then still has.
  private static func isEditorBackup(_ path: String) -> Bool {
    ["~", "#", ".bak", ".orig", ".rej"].contains(where: path.hasSuffix)
  }
}
