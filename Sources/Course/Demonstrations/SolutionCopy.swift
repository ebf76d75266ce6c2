import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import Verification

/// The files of a week's reference solution, optionally with a mutant's bug.
package struct SolutionCopy {
  private let suite: Suite
  /// The contents by path in the week's folder.
  var files: [String: Data] = [:]
  /// The mutant's patch.
  private(set) var patch: UnifiedPatch?

  /// Reads the solution. Throws if this `lab` has no solutions, or the week has no such mutant.
  package init(of suite: Suite, mutant: String?) throws {
    self.suite = suite
    let repository = try SolutionCourse.repository()
    let solution = suite.solutionFolder(in: repository)
    for file in try SourceFiles.all(in: solution) {
      files[file] = try Data(contentsOf: solution.appendingPathComponent(file))
    }
    guard let mutant else { return }
    let known = Design.all(of: suite, in: repository)[0].mutants
    guard let file = known.first(where: { $0.name == mutant })?.patch else {
      let names = known.map(\.name)
      throw UsageError(
        "\(suite.week) has no mutant \"\(mutant)\" in \(suite.language.name). "
          + (NearestName.of(mutant, among: names).map { "Did you mean: \($0)" }
            ?? "There are: \(names.joined(separator: ", "))"))
    }
    patch = try UnifiedPatch(file: file)
    try patch?.apply(to: &files)
  }

  /// Writes a new course folder in which the student's commands run on this code. A mutant's patch is saved as `bug.patch`.
  package func writeCourse(to folder: URL, language: CourseLanguage? = nil) throws -> Course {
    let course = Course(folder: folder.standardizedFileURL)
    try course.create()
    // Other users of the machine may be students.
    try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: folder.path)
    var files = files
    files["bug.patch"] = try patch.map { try Data(contentsOf: $0.file) }
    try course.write(suite, with: files, to: course.folder(of: suite))
    _ = try Course.start(suite, in: course.folder, language: language)
    try suite.language.prepare(course)
    try ProgressStore(file: course.database).recordBegun(week: suite.week)
    return course
  }
}
