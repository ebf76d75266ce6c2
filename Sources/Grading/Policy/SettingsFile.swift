import Foundation
import Platform
import Records

/// The settings in use, with their text as the gradebook keeps it.
public struct SettingsFile: Sendable {
  public static let name = "course.yaml"

  public let settings: CourseSettings
  public let text: String
  /// Where they come from, if that is not the file that one would look for first.
  public let remark: String?

  /// Reads `course.yaml` beside the gradebook. If there is none, those settings hold that something was last graded with.
  public init(beside gradebook: Gradebook, weeks: [CourseWeek]) throws {
    let folder = (gradebook.file as NSString).deletingLastPathComponent
    let path = folder.isEmpty ? Self.name : "\(folder)/\(Self.name)"
    let file = URL(fileURLWithPath: path)
    let known = weeks.map(\.week)
    if FileManager.default.fileExists(atPath: file.path) {
      let decoded: DecodedText
      do { decoded = try DecodedText(Table.contents(ofFile: file.path)) } catch {
        throw SettingsError(file: path, line: error.line, words: error.reason)
      }
      text = decoded.text
      var settings = try CourseSettings(text, file: Self.name, weeks: known)
      if let encoding = decoded.inferredEncoding {
        settings.warnings.append("\(Self.name) is not UTF-8, and was read as \(encoding)")
      }
      self.settings = settings
      remark = nil
    } else if let text = try gradebook.latestSettings(), !text.isEmpty {
      self.text = text
      settings = try CourseSettings(text, file: "the settings in \(gradebook.file)", weeks: known)
      remark = "There is no \(path), so the settings from the last grading run apply."
    } else {
      text = ""
      settings = CourseSettings()
      remark =
        "There is no \(path), so there are no due dates. Create it with: lab gradebook --settings > "
        + "\(path.asShellWord)"
    }
  }
}
