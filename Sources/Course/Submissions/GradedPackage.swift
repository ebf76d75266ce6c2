import CourseFiles
import CourseFolder
import Curriculum
import Foundation
import Languages

/// The package that graded sources are built in: the course's own, with the student's modules in it.
public enum GradedPackage {
  /// Makes a course folder what it must be to build some sources, by their paths in the week's package, and returns it.
  ///
  /// Manifest, entry point and LabKit are those that this `lab` brings. Files that are the same already are left alone, so
  /// that a build can go on from the one before; all others of the week go.
  public static func write(_ sources: [String: Data], for suite: Suite, to folder: URL) throws -> Course {
    let suite = suite.written(like: sources.keys)
    let layout = suite.language.layout
    let files = FileManager.default
    var course = Course(folder: folder)
    course.replacesFixedFiles = false
    let resources = try CourseFiles.folder()
    try files.createDirectory(at: course.hidden, withIntermediateDirectories: true)
    _ = try course.refreshLabKit(from: resources)
    let starter = try suite.codeFolder(in: suite.starterFolder())
    var contents = ExerciseSubmission(sources, for: suite)?.gradedFiles ?? sources
    // The manifest names the tests, and is refused where they are missing.
    for path in try SourceFiles.all(in: starter)
    where path == layout.manifest || path.hasPrefix(layout.testFolder) || layout.isProvided(path, in: suite) {
      contents[path] = try Data(contentsOf: starter.appendingPathComponent(path))
    }
    contents.merge(try suite.language.derivedFiles(of: suite)) { $1 }
    let week = course.folder(of: suite)
    for path in (try? SourceFiles.all(in: week)) ?? [] where contents[path] == nil {
      try files.removeItem(at: week.appendingPathComponent(path))
    }
    for (path, content) in contents {
      let file = week.appendingPathComponent(path)
      if let present = try? Data(contentsOf: file), present == content { continue }
      // An earlier submission may have left a folder of that name, and a link would lead elsewhere.
      try? files.removeItem(at: file)
      try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try content.write(to: file)
    }
    return course
  }

  /// The modules as students receive them, in the suite's language.
  package static func starter(of suite: Suite) throws -> [String: Data] {
    let starter = try suite.codeFolder(in: suite.starterFolder())
    let folders = suite.language.layout.moduleFolders(of: suite)
    var contents: [String: Data] = [:]
    for path in try SourceFiles.all(in: starter) where folders.contains(where: path.hasPrefix) {
      contents[path] = try Data(contentsOf: starter.appendingPathComponent(path))
    }
    return contents
  }
}
