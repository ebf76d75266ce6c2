import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform

/// A folder with `exercises/`. Checks run without a sandbox, so they run only from a folder that the user trusts.
package struct ClassFolder: Sendable, Equatable {
  /// The files that an instructor's folder has.
  private static let markers: [String] = ["course.yaml", "gradebook.sqlite"]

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

  /// Whether this user has trusted it.
  package var isTrusted: Bool { FileManager.default.fileExists(atPath: record.path) }

  /// Lets later commands run its checks.
  package func trust() throws {
    if !isTrusted { try Course.writeWhole(Data((url.path + "\n").utf8), to: record) }
  }

  /// It is outside the folder, so that a submission cannot bring one.
  private var record: URL {
    InstallLayout.state.appendingPathComponent("trusted-folders/" + SHA256.hexadecimal(url.path.utf8))
  }

  /// Whether it has a student's work beside its exercises, or is where a class keeps such work, as in `submissions/1001`.
  package var mayBeSubmission: Bool {
    func has(_ path: String, in folder: URL) -> Bool {
      FileManager.default.fileExists(atPath: folder.appendingPathComponent(path).path)
    }
    let isInClass = url.foldersUpwards.dropFirst(2).contains { folder in
      Self.markers.contains { has($0, in: folder) }
    }
    let exerciseNames = (exercises + ExerciseCatalog.folders(in: ExerciseFolder.installedParent)).map(
      \.lastPathComponent)
    let units = ((try? FileManager.default.contentsOfDirectory(atPath: url.path)) ?? []).filter {
      $0.hasPrefix("week") || exerciseNames.contains($0) || has($0 + "/SUBMISSION.md", in: url)
    }
    let hasWork = (["."] + units).contains { unit in
      ProgrammingLanguages.all.contains { has(unit + "/" + $0.layout.sourceFolder, in: url) }
    }
    return isInClass || hasWork
  }
}
