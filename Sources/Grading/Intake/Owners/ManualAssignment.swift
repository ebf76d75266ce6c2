import Curriculum
import Foundation
import GradebookDatabase
import Platform
import SharedRecords
import Submissions

/// Records the instructor's decision about whose a file is.
public struct ManualAssignment {
  private let gradebook: Gradebook
  private let suite: Suite
  private let scope: Scope
  private let labels: [String]

  /// Prepares to assign files of a week, or of an assignment's part of it.
  public init(_ gradebook: Gradebook, suite: Suite, options: IntakeOptions = IntakeOptions()) {
    scope = options.scope(in: suite.week)
    labels = options.labels(for: suite.week)
    self.gradebook = gradebook
    self.suite = suite
  }

  /// Assigns a file in each week of an assignment. A file that was deleted may be held in only some of them.
  ///
  /// - Returns: How many held or graded files were assigned.
  public static func assign(
    _ path: String, _ assignment: FileAssignment, in weeks: [ManualAssignment], reason: String
  )
    throws -> Int
  {
    let holding = try weeks.filter { try !$0.holds(at: path, assignment).isEmpty }
    let chosen = FileManager.default.fileExists(atPath: path) || holding.isEmpty ? weeks : holding
    return try chosen.map { try $0.assign(path, assignment, reason: reason) }.max() ?? 0
  }

  /// Whether any file at or below a path is held.
  public func hasHolds(below path: String) throws -> Bool {
    try !holds(at: path, FileAssignment(students: [])).isEmpty
  }

  /// The paths of the files in a folder that count for a student.
  public func gradedFiles(in folder: String) throws -> [String] {
    let counting = Set(try gradebook.submissions(week: scope.week).map(\.id))
    return try files(below: folder).filter { file in
      try recordedSubmissions(of: file, comparesContent: true).contains(where: counting.contains)
    }
    .map(\.path)
  }

  /// Takes back the decisions to ignore the file at a path, or the files in a folder.
  ///
  /// - Returns: How many files were ignored.
  public func stopIgnoring(_ path: String, reason: String) throws -> Int {
    let decisions = try gradebook.assignments(in: scope)
    let keys = Set(try ([file(at: path)] + files(below: path)).map(\.key)).filter {
      decisions[$0]?.students == []
    }
    for key in keys.sorted() { try gradebook.stopIgnoring(key, in: scope, reason: reason) }
    return keys.count
  }

  private func files(below folder: String) throws -> [FoundFile] {
    try FoundFile.all(in: [folder], labels: labels).filter { $0.path != folder }
      .map { try $0.folderName == nil ? file(at: $0.path) : $0 }
  }

  /// Assigns the file at `path`. If the file was recorded for other students, it is withdrawn from them.
  ///
  /// A held file can be ignored after it has been deleted, and ignoring a folder ignores all held files in it.
  ///
  /// - Returns: How many held or graded files were assigned.
  public func assign(_ path: String, _ assignment: FileAssignment, reason: String) throws -> Int {
    let absolute = path.absolutePath
    let held = try holds(at: path, assignment)
    let exists = FileManager.default.fileExists(atPath: path)
    guard exists || (!held.isEmpty && assignment.students.isEmpty) else {
      throw GradebookError.refused(
        "there is no file or folder \"\(path)\". Give the path that lab grade printed.")
    }
    guard exists, held.allSatisfy({ $0.path == absolute }) else {
      for hold in held {
        try gradebook.assign(
          assignment, toFile: hold.file, at: hold.path, submissions: [], in: scope, reason: reason)
      }
      return held.count
    }
    let file = try file(at: path)
    if held.isEmpty, assignment.students.isEmpty,
      try gradebook.assignments(in: scope)[file.key]?.students == []
    {
      return 0
    }
    // The student's right file may have the same name as one for another assignment, and even the same code.
    let isForOtherWork = held.contains { $0.kind == .assignment }
    let name = (absolute as NSString).lastPathComponent
    let hasNamesake =
      try isForOtherWork
      && gradebook.inputs().contains { $0.path != absolute && $0.path.hasSuffix("/" + name) }
    let submissions = hasNamesake ? [] : try recordedSubmissions(of: file, comparesContent: isForOtherWork)
    try gradebook.assign(
      assignment, toFile: file.key, at: absolute, submissions: submissions, in: scope, reason: reason)
    return held.isEmpty && submissions.isEmpty ? 0 : 1
  }

  private func holds(at path: String, _ assignment: FileAssignment) throws -> [Hold] {
    let absolute = path.absolutePath
    return try gradebook.holds().filter { hold in
      hold.scope.overlaps(scope)
        && (hold.path == absolute || (assignment.students.isEmpty && hold.path.hasPrefix(absolute + "/")))
    }
  }

  /// The file as intake sees it. Its path does not say whether its folder is one student's, so the records decide.
  private func file(at path: String) throws -> FoundFile {
    let folder = (path.absolutePath.parentPath as NSString).lastPathComponent
    let inFolder = FoundFile(path, inFolder: folder, labels: labels)
    if [.moodle, .brightspace].contains(inFolder.name.platform?.kind) { return inFolder }
    let isInOwnFolder =
      try gradebook.holds().contains { $0.file == inFolder.key }
      || gradebook.assignments(in: scope)[inFolder.key] != nil
      || !gradebook.submissions(from: inFolder.source, in: scope).isEmpty
    return isInOwnFolder ? inFolder : FoundFile(path, labels: labels)
  }

  private func recordedSubmissions(of file: FoundFile, comparesContent: Bool = false) throws -> [Int64] {
    // A file that was graded by its own path is recorded without its folder.
    let sources = Set([file.source, (file.path as NSString).lastPathComponent])
    let found = try sources.flatMap { try gradebook.submissions(from: $0, in: scope) }
    // The name is enough unless it was used for different files. Bundles are read in the sandbox.
    guard Set(found.map(\.digest)).count > (comparesContent ? 0 : 1),
      let sources = try? SubmissionOpener(for: suite, isSandboxed: true).sources(at: file.path)
    else { return found.map(\.id) }
    return found.filter { $0.digest == sources.digest }.map(\.id)
  }
}
