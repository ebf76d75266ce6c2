import Curriculum
import Foundation
import Languages
import Localization
import Platform

extension Course {
  /// Unpacks a week. Of existing files, it only adds a line to `.gitignore`. Returns what it did, a line each.
  ///
  /// Without a language the course keeps the one it has, English at first. Both languages are unpacked in any case, each
  /// under its own name, so that changing the language changes no file.
  public static func start(_ suite: Suite, in directory: URL, language: CourseLanguage? = nil) throws
    -> [Text]
  {
    let files = FileManager.default
    let course = try destination(from: directory)
    let suite = course.asStarted(suite)
    let isNew = course.programmingLanguage(of: suite) == nil
    let starter = try Starter(suite)
    let week = course.folder(of: suite)
    // Everything is looked at before anything is written.
    try course.checkIsFree("\(versionsFile(in: course.folder).path.dropFirst(course.folder.path.count + 1))")
    for file in starter.files { try course.checkIsFree("\(suite.week)/\(file.name)") }

    var versions = try course.createIfMissing()
    var report = try course.bringUpToDate()
    var created = 0
    for file in starter.files {
      let target = week.appendingPathComponent(file.name)
      if files.fileExists(atPath: target.path) { continue }
      try writeWhole(file.contents, to: target)
      try course.remember(file.name, as: file.contents, of: suite)
      created += 1
    }
    let kept = starter.files.count - created
    report.append(
      kept == 0
        ? "\(suite.week)/ holds \(created) new files"
        : "\(suite.week)/ was there: \(kept) files kept as they are, \(created) missing ones added")
    if let language, let before = versions.language, before != language {
      report.append(
        "handout and hints are in \(language.name) from now on; no file was changed, both languages are in \(suite.week)/"
      )
    }
    versions = Versions(
      starters: versions.starters, language: language ?? versions.language ?? .english,
      programmingLanguage: versions.programmingLanguage)
    // A project in another language does not change that of the weeks.
    if isNew, suite.kind != .project || versions.starters.isEmpty {
      versions.programmingLanguage = suite.language.id
    }
    versions.starters[suite.week] = versions.starters[suite.week] ?? CourseVersion.starter
    try course.write(versions)
    course.prepareForGit()
    return report
  }

  /// Changes the language of handouts, hints and messages.
  package func select(_ language: CourseLanguage) throws {
    var versions = try versions()
    versions.language = language
    try write(versions)
    prepareForGit()
  }

  /// The course that contains a folder, or else a new one there, which is not created yet.
  package static func destination(from directory: URL) throws -> Course {
    if isOwnSources(directory) { throw CourseError.ownSources(folder: directory.path) }
    do { return try containing(directory) } catch CourseError.notACourse {
      return Course(folder: directory.standardizedFileURL)
    }
  }

  /// Makes the folder a course folder, unless it is one.
  public func create() throws { _ = try createIfMissing() }

  private func createIfMissing() throws -> Versions {
    let files = FileManager.default
    try NotWritable.writing(hidden) {
      try files.createDirectory(at: hidden, withIntermediateDirectories: true)
    }
    try hideFromGit()
    if !isCreated { try write(versions()) }
    return try versions()
  }

  /// Throws if a file is where the path needs a folder, or a folder where it needs a file.
  private func checkIsFree(_ path: String) throws(CourseError) {
    var place = folder
    let parts = path.split(separator: "/").map(String.init)
    for (index, part) in parts.enumerated() {
      place.appendPathComponent(part)
      var isFolder: ObjCBool = false
      guard FileManager.default.fileExists(atPath: place.path, isDirectory: &isFolder) else { return }
      let needsFolder = index < parts.count - 1
      if isFolder.boolValue != needsFolder {
        throw CourseError.inTheWay(path: place.path, isFolder: isFolder.boolValue)
      }
    }
  }

  /// Writes a new file so that it is there whole or not at all.
  package static func writeWhole(_ contents: Data, to target: URL) throws(NotWritable) {
    let files = FileManager.default
    try NotWritable.writing(target) {
      try files.createDirectory(at: target.deletingLastPathComponent(), withIntermediateDirectories: true)
      let partial = target.deletingLastPathComponent().appendingPathComponent(
        ".\(target.lastPathComponent).partial")
      try? files.removeItem(at: partial)
      try contents.write(to: partial)
      try files.moveItem(at: partial, to: target)
    }
  }

  // MARK: What was handed out

  /// A file as it was handed out to the student, to tell later what the course has changed.
  func handedOut(_ name: String, of suite: Suite) -> URL {
    hidden.appendingPathComponent("starters/\(suite.week)/\(name)")
  }

  func remember(_ name: String, as contents: Data, of suite: Suite) throws(NotWritable) {
    let place = handedOut(name, of: suite)
    try? FileManager.default.removeItem(at: place)
    try Self.writeWhole(contents, to: place)
  }
}
