import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization

/// Warns a student about code that works with their own compiler or interpreter, but may not with the grader's.
package struct VersionCheck {
  private static let maxWarnings: Int = 3

  private let course: Course
  private let suite: Suite
  /// The grader's release, if the settings state it.
  private let stated: LanguageVersion?

  /// - Parameter graderVersions: By the id of the programming language.
  package init(_ suite: Suite, in course: Course, graderVersions: [String: LanguageVersion]) {
    self.course = course
    self.suite = course.asStarted(suite)
    stated = graderVersions[self.suite.language.id]
  }

  /// Whether the settings state the grader's release.
  package var isStated: Bool { stated != nil }

  private var language: any ProgrammingLanguage { suite.language }
  private var graderVersion: LanguageVersion { stated ?? language.minVersion }

  /// The student's release, such as "Python 3.14", if the grader's may be older.
  package var newerRelease: String? {
    (try? language.tools().release).flatMap { $0 > graderVersion ? "\(language.name) \($0)" : nil }
  }

  /// A line for each of the first places that need a newer release than the grader is known to have.
  package func warnings() -> [Text] {
    guard newerRelease != nil else { return [] }
    let folder = course.folder(of: suite)
    let paths = ((try? SourceFiles.all(in: folder)) ?? []).filter {
      language.layout.isStudentSource($0, of: suite)
    }
    // The build reports files that cannot be read.
    let needs = ((try? language.versionNeeds(ofFiles: paths.sorted(), in: folder)) ?? []).filter {
      $0.version > graderVersion
    }
    guard !needs.isEmpty else { return [] }
    var lines = needs.prefix(Self.maxWarnings).map { $0.text(in: language) }
    if needs.count > lines.count { lines.append("Further places like these: \(needs.count - lines.count)") }
    let advice: Text =
      isStated
      ? "Your course grades with \(language.name) \(graderVersion.description), which cannot run this. Rewrite it before you submit."
      : "Your course does not say which \(language.name) the grader has. Ask your instructor, or rewrite this for \(graderVersion.description)."
    return lines + [advice]
  }
}
