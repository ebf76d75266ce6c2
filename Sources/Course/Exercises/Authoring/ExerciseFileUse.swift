import Curriculum
import Foundation
import Languages
import Platform

/// Observes which of the files that students get are opened or imported by an exercise's public and private checks.
package struct ExerciseFileUse {
  /// The exercise's suite. Only its runs are observed.
  package let suite: Suite
  private let folder: ExerciseFolder
  private let pool: CheckPool

  /// Throws if the checks cannot be loaded.
  package init(of folder: ExerciseFolder) throws {
    self.folder = folder
    pool = CheckPool(folder)
    suite = Suite(folder, try ExerciseManifest(of: folder), pool: pool)
  }

  /// A sentence for each file that is in a public place, although the runs so far show that it is not public.
  package func misplacedFiles() throws -> [Text] {
    var usedPublicly: Set<String> = []
    var usedPrivately: Set<String> = []
    for case .files(let publicPaths, let privatePaths) in try pool.askAll(.files) {
      usedPublicly.formUnion(publicPaths)
      usedPrivately.formUnion(privatePaths)
    }
    let paths = (folder.publicModulePaths + folder.publicDataPaths).filter { !usedPublicly.contains($0) }
    let privateCode = folder.privatePaths.compactMap { folder.sources[$0] }.joined()
    return paths.compactMap { path in
      let name = URL(fileURLWithPath: path).lastPathComponent
      let shownPath = folder.url.appendingPathComponent(path).path.pathFromCurrentFolder
      // A few seeds may not reach the line that opens a file.
      if usedPrivately.contains(path) || privateCode.contains(name) {
        let target = ExerciseFolder.privateFolder + "/" + path.trimmingPrefix(ExerciseFolder.dataFolder + "/")
        return """
          students would get \(shownPath), which only the private checks use. Move it to \(target) in that \
          exercise. If it is public, load it in \(CheckProgram.mainFile).
          """
      }
      guard folder.publicModulePaths.contains(path) else { return nil }
      return """
        students would get \(shownPath), which the public checks do not import. Move it to \
        \(ExerciseFolder.privateFolder)/\(name) in that exercise, or rename it to _\(name), which lab ignores.
        """
    }
  }
}
