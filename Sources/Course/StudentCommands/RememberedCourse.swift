import CourseFiles
import CourseFolder
import Curriculum
import Foundation
import Localization
import Platform
import Settings
import TerminalOutput

/// A folder's copy of the settings that came with `lab`. It keeps the folder in its course when another one is installed.
package struct RememberedCourse {
  private let course: Course

  /// Refers to a course folder's copy, which need not exist.
  package init(of course: Course) { self.course = course }

  /// The copy.
  var file: URL { course.hidden.appendingPathComponent(CourseSettings.fileName) }

  /// The settings that came with `lab`, which need not exist.
  static func installedFile() throws -> URL {
    try CourseFiles.folder().appendingPathComponent(CourseSettings.fileName)
  }

  /// Follows the installed settings unless they are another course's. Returns what the student has to know about that.
  package func update(suites: @autoclosure () -> [Suite]) throws -> Text? {
    let ownFile = StudentSettings.ownFile(of: course)
    let followsServer = ownFile?.path.parentPath == course.workshopFolder.path
    guard !followsServer else { return nil }
    let installedText = try? String(contentsOf: Self.installedFile(), encoding: .utf8)
    let rememberedText = try? String(contentsOf: file, encoding: .utf8)
    guard installedText != rememberedText else { return nil }

    let weeks = suites().map(CourseWeek.init)
    func schedule(in text: String?) -> Schedule? {
      text.flatMap {
        try? CourseSettings($0, file: CourseSettings.fileName, course: weeks, skipsUnknownWork: true)
      }
      .map { Schedule($0, weeks: weeks) }
    }
    let installed = schedule(in: installedText)
    let remembered = schedule(in: rememberedText)
    if let remembered, remembered.settings.course != installed?.settings.course {
      return ownFile == nil ? warning(about: remembered, beside: installed) : nil
    }
    guard let installed, let installedText else { return nil }
    try Data(installedText.utf8).write(to: file, options: .atomic)
    if let ownFile { return remembered == nil ? nil : warning(about: installed, replacedBy: ownFile) }
    if let remembered { return changes(from: remembered, to: installed) }
    let isNewFolder = !FileManager.default.fileExists(atPath: course.database)
    return isNewFolder
      ? nil : "this folder now follows the course \"\(installed.name)\". See its due dates with: lab status"
  }

  private func warning(about remembered: Schedule, beside installed: Schedule?) -> Text {
    let finding: Text =
      installed.map { "the installed lab is for the course \"\($0.name)\"." }
      ?? "the installed lab is for no course."
    let path = file.path.pathFromCurrentFolder
    return finding + "\n  "
      + "This folder keeps the due dates and rules of \"\(remembered.name)\". Install that course's lab again, or leave the course by deleting \(path)"
  }

  /// Settings have no date, so only the student knows which of the two is newer.
  private func warning(about installed: Schedule, replacedBy ownFile: URL) -> Text {
    "the installed lab has new settings for \"\(installed.name)\"." + "\n  "
      + "This folder still follows \(ownFile.path.pathFromCurrentFolder). If that file is older, delete it to get the new due dates."
  }

  private func changes(from old: Schedule, to new: Schedule) -> Text {
    func due(of name: String, in schedule: Schedule) -> Date? {
      schedule.assignmentsWithPoints.first { $0.name == name }?.rules.due
    }
    let names = Set((old.assignmentsWithPoints + new.assignmentsWithPoints).map(\.name))
    let moved = names.filter { due(of: $0, in: old) != due(of: $0, in: new) }.sorted()
    let dates: Text = moved.isEmpty ? "" : " These due dates have changed: \(moved.joined(separator: ", "))."
    return "the installed lab has new settings for \"\(new.name)\"." + dates + " See: lab status"
  }
}

extension Schedule {
  /// The course's name, safe for a terminal.
  var name: String { Screen.harmless(settings.course) }
}
