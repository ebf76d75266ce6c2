import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import SharedRecords
import Submissions
import TerminalOutput

/// How a student switches from their own folder to unpacked catch-up code, and what they should take with them.
package struct CatchUpSwitch {
  private let course: Course
  private let week: String
  private let unpacked: String
  private let backup: String
  /// The repository and the submission form, if the student has them.
  private let belongings: [String]
  /// The student's files for which the catch-up code has no solution. They may depend on code that it replaces, so the student decides.
  private var copyable: [String] = []
  /// The student's files that the catch-up code replaces, or that are in another programming language.
  private var replaced: [String] = []

  /// - Parameters:
  ///   - own: The week in the programming language of the student's folder.
  ///   - folder: Where the code was unpacked.
  package init(from own: Suite, to code: CatchUpCode, in folder: URL, of course: Course) throws {
    self.course = course
    (week, unpacked) = (own.week, folder.lastPathComponent)
    backup = course.unusedFolder(own.week + "-old").lastPathComponent
    let (work, starter, layout) = (
      course.folder(of: own), try own.codeFolder(in: own.starterFolder()), own.language.layout
    )
    belongings = [".git", SubmissionForm.fileName].filter {
      FileManager.default.fileExists(atPath: work.appendingPathComponent($0).path)
    }
    for path in try SourceFiles.all(in: work)
    where (layout.isStudentSource(path, of: own) || path.hasPrefix(layout.testFolder))
      && CatchUpMarker.stages(ofPath: path).isEmpty
    {
      func content(in folder: URL) -> Data? { try? Data(contentsOf: folder.appendingPathComponent(path)) }
      let (original, provided) = (content(in: starter), content(in: folder))
      guard ![original, provided].contains(content(in: work)) else { continue }
      if provided == original, own.language.id == code.suite.language.id {
        copyable.append(path)
      } else {
        replaced.append(path)
      }
    }
  }

  /// The instructions, with their commands.
  package var lines: [Text] {
    var lines: [Text] = [
      "\nYour \(week)/ is unchanged, and it is what lab tests and submits. To continue with the new code, type:",
      shellLine("cd", course.folder.path), shellLine("mv", week, backup), shellLine("mv", unpacked, week),
    ]
    lines += belongings.map { shellLine("cp", "-R", "\(backup)/\($0)", week + "/") }
    guard !(copyable + replaced).isEmpty else { return lines }
    lines.append(
      "\nThe new folder has none of your code. If you submit it without your work on other stages, you can lose their points."
    )
    if !copyable.isEmpty {
      lines.append("Copy those of these files that belong to other stages:")
      let missing = Set(copyable.map(Self.parent)).filter {
        !FileManager.default.fileExists(atPath: "\(course.folder.path)/\(unpacked)/\($0)")
      }
      lines += missing.sorted().map { shellLine("mkdir", "-p", "\(week)/\($0)") }
      lines += copyable.map { shellLine("cp", "\(backup)/\($0)", "\(week)/\(Self.parent(of: $0))/") }
    }
    if !replaced.isEmpty {
      lines.append("The new code replaces these files. If they have work on other stages, add it by hand:")
      lines += replaced.map { shellLine("\(backup)/\($0)") }
    }
    return lines
  }

  private static func parent(of path: String) -> String { (path as NSString).deletingLastPathComponent }

  private func shellLine(_ words: String...) -> Text {
    Text(verbatim: "  " + Screen.harmless(words.map(\.asShellWord).joined(separator: " ")))
  }
}
