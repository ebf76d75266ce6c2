import CourseFiles
import Foundation
import LabKit
import Languages
import Platform

/// The version of `lab` and of what it hands out.
public enum CourseVersion {
  public static let lab = "0.7.0"
  /// Rises whenever LabKit's sources change in a way that a workspace should take over.
  public static let labKit = 8
  public static let starter = 3
}

/// The languages that handouts and hints come in.
public enum CourseLanguage: String, Sendable, CaseIterable, Codable {
  case english = "en"
  case korean = "ko"

  public var name: Text {
    switch self {
    case .english: "English"
    case .korean: "Korean"
    }
  }

  /// Its name in the language itself, for a reader who does not know the current one.
  package var nativeName: String { self == .korean ? "한국어" : name.english }

  /// The file of a text in this language: "1A.md" in English, "1A.ko.md" in Korean.
  public func fileName(_ name: String) -> String {
    self == .english ? "\(name).md" : "\(name).\(rawValue).md"
  }
}

/// A student's course folder: `.lab/`, and a folder a week.
public struct Course: Workspace {
  public let folder: URL
  /// Whether builds use the course's entry point and contract in place of edited copies, as the grader does.
  package var replacesFixedFiles: Bool = true
  /// The language that one command has asked for, in place of the folder's own.
  package var requestedLanguage: CourseLanguage?

  public init(folder: URL) { self.folder = folder }

  public var database: String { hidden.appendingPathComponent("progress.sqlite").path }

  /// What `.lab/course.json` holds.
  struct Versions: Codable, Equatable {
    var lab = CourseVersion.lab
    var labKit = CourseVersion.labKit
    var protocolVersion = hostProtocolVersion
    /// The version of each week's starter that the student has.
    var starters: [String: Int] = [:]
    var language: CourseLanguage?
    /// The id of the programming language in which the latest week was started.
    var programmingLanguage: String?
  }

  /// Marks the folder as a course folder of this `lab`, with no week started.
  package func writeNewVersions() throws(NotWritable) { try write(Versions()) }

  static func versionsFile(in folder: URL) -> URL { folder.appendingPathComponent(".lab/course.json") }

  /// The course folder that `directory` lies in. In a fresh clone, it is not created yet.
  ///
  /// Throws `CourseError` if there is none, if its file of versions is damaged, or if a newer `lab` made it.
  public static func containing(_ directory: URL) throws -> Course {
    guard let folder = directory.foldersUpwards.first(where: isMarked) else {
      throw CourseError.notACourse(folder: directory.path)
    }
    let course = Course(folder: folder)
    _ = try course.versions()
    return course
  }

  func versions() throws(CourseError) -> Versions {
    guard isCreated else { return Versions(language: marker?.language) }
    let file = Self.versionsFile(in: folder)
    guard let data = try? Data(contentsOf: file),
      let versions = try? JSONDecoder().decode(Versions.self, from: data)
    else { throw CourseError.damaged(file: file.path) }
    guard versions.labKit <= CourseVersion.labKit, versions.protocolVersion <= hostProtocolVersion else {
      throw CourseError.newer(made: versions.lab, this: CourseVersion.lab)
    }
    return versions
  }

  func write(_ versions: Versions) throws(NotWritable) {
    let file = Self.versionsFile(in: folder)
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys]
    try NotWritable.writing(file) { try encoder.encode(versions).write(to: file, options: .atomic) }
  }

  /// The language that the student chose for handout and hints.
  public var language: CourseLanguage { requestedLanguage ?? (try? versions().language) ?? .english }

}

extension Course {
  /// Where the course's files lie, for a person to read.
  public static func resourcesPath() throws -> String { try CourseFiles.folder().path }
}
