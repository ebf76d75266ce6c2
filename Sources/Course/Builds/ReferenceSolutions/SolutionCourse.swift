import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform

/// A course folder made from the reference solution, for the course's own checks.
public enum SolutionCourse {
  /// The course's repository: a checkout above `LAB_COURSE_FILES` or the executable, or else the installed copy.
  public static func repository() throws -> URL {
    if let checkout { return checkout }
    let installed = InstallLayout.current.instructorFiles
    guard isRepository(installed) else {
      throw LabError(
        translatable: """
          this command needs the reference solutions, which only an instructor's lab has. To check a \
          student's installation, run: lab doctor
          """)
    }
    return installed
  }

  /// Whether this is an instructor's `lab`, which has the solutions.
  package static var isAvailable: Bool { (try? repository()) != nil }

  private static var checkout: URL? {
    // The current folder does not count: it may be a submission, and solutions run without a sandbox.
    let starts = [ExerciseFolder.installedParent, CurrentProcess.executable].compactMap(\.self)
    for start in starts {
      var candidate = start
      while candidate.path != "/" {
        if isRepository(candidate) { return candidate }
        candidate.deleteLastPathComponent()
      }
    }
    return nil
  }

  private static func isRepository(_ folder: URL) -> Bool {
    // An instructor may have another folder named Solutions.
    ["Solutions", "Labs/LabKit"].allSatisfy {
      FileManager.default.fileExists(atPath: folder.appendingPathComponent($0).path)
    }
  }

  /// The course folder of one of this process's workers.
  ///
  /// It is this process's own until it ends: another `lab` in the same checkout gets another one. All weeks share it, so
  /// that LabKit is built once a worker.
  public static func folder(worker: Int = 0) throws -> URL {
    let parent = try checkout?.appendingPathComponent(".build/courses") ?? privateCache()
    return try FolderSlots.folder(named: "worker-\(worker + 1)", in: parent)
  }

  /// Where an installed `lab` builds solutions. Other users of the machine may be students.
  private static func privateCache() throws -> URL {
    try FileManager.default.createDirectory(at: InstallLayout.cache, withIntermediateDirectories: true)
    let folder = InstallLayout.cache.appendingPathComponent("solutions")
    FileSystem.makePrivateFolder(folder.path)
    return folder
  }

  /// A worker's folder with the starter, the solution's sources in their place, and a patch if one is given.
  ///
  /// - Parameters:
  ///   - design: The folder of another solution, whose `Sources` replace all of a week's starter.
  ///   - replacement: Files to use instead of any solution's.
  public static func make(
    _ suite: Suite, design: URL? = nil, patch: URL? = nil,
    replacingSourcesWith replacement: [String: Data]? = nil, worker: Int = 0
  ) throws
    -> Course
  {
    let files = FileManager.default
    let folder = try folder(worker: worker)
    try files.createDirectory(at: folder.appendingPathComponent(".lab"), withIntermediateDirectories: true)
    var course = Course(folder: folder)
    course.replacesFixedFiles = false
    try course.writeNewVersions()
    _ = try course.bringUpToDate()
    let week = course.folder(of: suite)
    var contents = try sources(of: suite, design: design, replacement: replacement)
    if let patch { try UnifiedPatch(file: patch).apply(to: &contents) }
    for path in (try? SourceFiles.all(in: week)) ?? []
    where contents[path] == nil && !path.hasPrefix(".build") {
      try files.removeItem(at: week.appendingPathComponent(path))
    }
    for (path, data) in contents {
      let file = week.appendingPathComponent(path)
      // Files that are the same already keep their times, and the build its work.
      if let present = try? Data(contentsOf: file), present == data { continue }
      try files.createDirectory(at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try data.write(to: file, options: .atomic)
    }
    return course
  }

  /// The files of the starter, with those of a solution or of the replacement in their place.
  package static func sources(of suite: Suite, design: URL?, replacement: [String: Data]? = nil) throws
    -> [String: Data]
  {
    let solution = try design ?? suite.solutionFolder(in: repository())
    let sources = suite.language.layout.sourceFolder
    var contents: [String: Data] = [:]
    for file in try Starter(suite).files { contents[file.name] = file.contents }
    if design != nil, suite.exercise == nil { contents = contents.filter { !$0.key.hasPrefix(sources) } }
    for path in try SourceFiles.all(in: solution) where path.hasPrefix(sources) && replacement == nil {
      contents[path] = try Data(contentsOf: solution.appendingPathComponent(path))
    }
    return contents.merging(replacement ?? [:]) { $1 }
  }
}
