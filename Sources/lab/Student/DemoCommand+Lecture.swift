import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import ProgressDatabase
import ReferenceSolutions
import TerminalOutput
import Verification
import Weeks

extension DemoCommand {
  /// Writes a course folder in which the student's commands run on the solution or a mutant.
  func writeLecture(into path: String) throws {
    let repository = try SolutionCourse.repository()
    let suite = try programming.applied(to: Lab.suite(week ?? Suites.core[0].week))
    let language = try Lab.language(language)
    let solution = suite.solutionFolder(in: repository)
    var sources: [String: Data] = [:]
    for file in try SourceFiles.all(in: solution) {
      sources[file] = try Data(contentsOf: solution.appendingPathComponent(file))
    }
    if let mutant {
      let known = Design.all(of: suite, in: repository)[0].mutants
      guard let patch = known.first(where: { $0.name == mutant })?.patch else {
        let names = known.map(\.name)
        throw UsageError(
          "\(suite.week) has no mutant \"\(mutant)\" in \(suite.language.name). "
            + (NearestName.of(mutant, among: names).map { "Did you mean: \($0)" }
              ?? "There are: \(names.joined(separator: ", "))"))
      }
      try UnifiedPatch(file: patch).apply(to: &sources)
      sources["bug.patch"] = try Data(contentsOf: patch)
    }
    guard !FileManager.default.fileExists(atPath: path) else {
      throw UsageError("\(path) exists. Name a new folder with --folder")
    }

    let course = Course(folder: URL(fileURLWithPath: path).standardizedFileURL)
    try course.create()
    // Other users of the machine may be students.
    try FileManager.default.setAttributes([.posixPermissions: 0o700], ofItemAtPath: path)
    try course.write(suite, with: sources, to: course.folder(of: suite))
    _ = try Course.start(suite, in: course.folder, language: language)
    try suite.language.prepare(course)
    try ProgressStore(file: course.database).recordBegun(week: suite.week)
    Screen.say("\(path)/\(suite.week)/ has the solution of every stage, so do not share it.")
    if let mutant {
      Screen.say("It has the bug \(mutant). To fix that, type there: patch -R -p1 < bug.patch")
    }
  }
}
