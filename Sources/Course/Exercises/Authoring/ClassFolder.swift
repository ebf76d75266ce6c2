import Curriculum
import Foundation
import Platform

/// A folder with `exercises/`.
package struct ClassFolder: Sendable, Equatable {
  /// The folder itself.
  package let url: URL

  /// Refers to a folder, which need not have exercises.
  package init(_ url: URL) {
    self.url = URL(fileURLWithPath: FileSystem.realPath(url.path) ?? url.path, isDirectory: true)
  }

  /// The nearest folder with exercises.
  package init?(around directory: URL) {
    let candidates = directory.foldersUpwards.filter { folder in
      // Any user can create /tmp/exercises.
      let parent = folder.appendingPathComponent(ExerciseFolder.parentName)
      return folder.path == directory.path || (try? FileStatus(atPath: parent.path))?.isOwnFolder == true
    }.map(ClassFolder.init(_:)).filter { !$0.exercises.isEmpty }
    guard let folder = candidates.first else { return nil }
    self = folder
  }

  /// The folders of its exercises.
  package var exercises: [URL] {
    ExerciseCatalog.folders(in: url.appendingPathComponent(ExerciseFolder.parentName))
  }

}
