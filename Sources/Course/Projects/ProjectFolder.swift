import CourseFolder
import Curriculum
import Foundation
import Platform
import TerminalOutput

/// Finds and creates the folders of users' own projects. Like a week's, each is directly in a course folder.
package enum ProjectFolder {
  /// The file that marks one. Its content is not read.
  private static let marker: String = "lab-project.txt"

  private static func isProject(_ folder: URL) -> Bool {
    FileManager.default.fileExists(atPath: folder.appendingPathComponent(marker).path)
  }

  /// The project that a folder is in.
  package static func containing(_ directory: URL) -> URL? {
    sequence(first: directory.standardizedFileURL) {
      $0.pathComponents.count > 1 ? $0.deletingLastPathComponent() : nil
    }.first(where: isProject)
  }

  /// A course's projects, without their stages.
  package static func all(in course: Course) -> [Suite] {
    ((try? FileManager.default.contentsOfDirectory(atPath: course.folder.path)) ?? []).sorted()
      .filter { isProject(course.folder.appendingPathComponent($0)) }.map {
        course.asStarted(.project(named: $0))
      }
  }

  /// Throws unless a new project can have this name in `parent`. An existing project's name is accepted.
  package static func validate(_ name: String, in parent: URL, beside weeks: [Suite]) throws(UsageError) {
    guard isValid(name: name) else {
      throw UsageError(
        "\"\(Screen.harmless(name))\" cannot be a project's name. Start with a letter, and use up to 40 letters, digits, hyphens and underscores, such as: lab new synod"
      )
    }
    let taken = weeks.flatMap { [$0.week] + $0.stages.map(\.id) }
    guard !taken.contains(where: { $0.lowercased() == name.lowercased() }) else {
      throw UsageError("\(name) is the name of a topic or a stage. Choose another name")
    }
    let folder = parent.appendingPathComponent(name)
    let entries = (try? FileManager.default.contentsOfDirectory(atPath: folder.path)) ?? []
    guard isProject(folder) || entries.allSatisfy({ $0.hasPrefix(".") }) else {
      throw UsageError(
        "\(folder.path) exists and is not a project, so nothing was written. Choose another name")
    }
  }

  /// Whether a name is safe in commands and file names, and cannot be taken for an option or a failure's number.
  static func isValid(name: String) -> Bool {
    name.count <= 40 && name.utf8.count <= 120 && !name.hasPrefix("-") && name.contains(where: \.isLetter)
      && name.allSatisfy { $0.isLetter || $0.isNumber || "-_".contains($0) }
  }
}
