import Foundation
import GradebookDatabase
import Platform
import Settings

/// The settings in use, with their text as the gradebook keeps it.
public struct SettingsFile: Sendable {
  public static let name = CourseSettings.fileName

  public let settings: CourseSettings
  public let text: String
  /// Where they come from, if that is not the file that one would look for first.
  public let remark: String?

  /// Reads `course.yaml` beside the gradebook. If there is none, those settings hold that something was last graded with.
  public init(beside gradebook: Gradebook, weeks: [CourseWeek], skipsUnknownWork: Bool = false) throws {
    let path = gradebook.pathBeside(Self.name)
    if FileManager.default.fileExists(atPath: path) {
      try self.init(reading: path, weeks: weeks, skipsUnknownWork: skipsUnknownWork)
    } else if let text = try gradebook.latestSettings(), !text.isEmpty {
      self.init(
        settings: try CourseSettings(
          text, file: "the settings in \(gradebook.file)", course: weeks, skipsUnknownWork: skipsUnknownWork,
          defaultTimeZone: .gmt),
        text: text,
        remark: "There is no \(path), so the settings that were last used apply.")
    } else {
      self.init(
        settings: CourseSettings(), text: "",
        remark: "There is no \(path), so there are no due dates. Create it with: lab gradebook --settings > "
          + "\(path.asShellWord)")
    }
  }

  /// Reads the settings in a file.
  public init(reading path: String, weeks: [CourseWeek], skipsUnknownWork: Bool = false) throws(SettingsError)
  {
    let name = (path as NSString).lastPathComponent
    let text = try FileText.ofSettings(at: path)
    let settings = try CourseSettings(text, file: name, course: weeks, skipsUnknownWork: skipsUnknownWork)
    self.init(settings: settings, text: text, remark: nil)
  }

  private init(settings: CourseSettings, text: String, remark: String?) {
    self.settings = settings
    self.text = text
    self.remark = remark
  }
}

extension Gradebook {
  /// The path of a file in the gradebook's folder.
  package func pathBeside(_ name: String) -> String {
    let folder = file.parentPath
    return folder.isEmpty ? name : "\(folder)/\(name)"
  }
}
