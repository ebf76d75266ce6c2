import CourseFolder
import Curriculum
import Foundation
import Localization
import Platform
import StudentCommands
import Submissions
import TerminalOutput
import WorkshopAPI

/// What `lab ask --share` is about to send.
package struct SharingDraft {
  let body: Data
  /// The lines that tell the participant what that is.
  package let summary: [Text]

  /// Collects a failure and the source files that `lab submit` would pack. Throws if the server would refuse them.
  package init(question: String, about failure: LastFailure?, of suite: Suite, in course: Course) throws {
    guard question.unicodeScalars.count <= WorkshopProtocol.maxTextLength else {
      throw UsageError(Refusal.textTooLong.message)
    }
    var work = SharedWork(question: question, sources: try Self.sources(of: suite, in: course))
    work.screen = failure?.screen
    work.diagram = failure?.diagram
    work.isEdited = failure?.isEdited(suite, in: course) ?? false
    if try JSONEncoder().encode(work).count > WorkshopProtocol.maxUploadBytes { work.diagram = nil }
    body = try JSONEncoder().encode(work)
    guard work.isWithinLimits, body.count <= WorkshopProtocol.maxUploadBytes else {
      throw UsageError(Refusal.tooMuchToShare.message)
    }
    summary = Self.summary(of: work, scenario: failure?.scenario)
  }

  private static func sources(of suite: Suite, in course: Course) throws -> [String: String] {
    var reader = SubmissionReader()
    reader.readsCodeAlone = true
    let files: [String: Data]
    do { files = try GradedSources(reader.read(course.folder(of: suite).path), for: suite).files } catch {
      throw UsageError(error.text(about: "\(suite.week)/"))
    }
    return files.reduce(into: [:]) { texts, file in
      texts[suite.week + "/" + file.key] = String(decoding: file.value, as: UTF8.self)
    }
  }

  private static func summary(of work: SharedWork, scenario: String?) -> [Text] {
    var lines: [Text] = ["Until your hand goes down, your instructor and the assistants will see:"]
    if let scenario {
      lines.append("  the failure screen of \(scenario)")
    } else if let screen = work.screen {
      lines.append("  your last error (\(Screen.harmless(String(screen.prefix { !$0.isNewline }))))")
    }
    if work.diagram != nil { lines.append("  its diagram, with your nodes' state and prints") }
    let folders = Dictionary(grouping: work.sources.keys.sorted()) {
      ($0 as NSString).deletingLastPathComponent
    }
    for (folder, paths) in folders.sorted(by: { $0.key < $1.key }) {
      let names = paths.map { ($0 as NSString).lastPathComponent }.joined(separator: ", ")
      lines.append(Text(verbatim: Screen.harmless("  " + folder + "/: " + names)))
    }
    if work.screen == nil { lines.append("There is no failure to send. To add one, first run: lab test") }
    if work.isEdited {
      lines.append("You have edited the code since that failure. To update it, first run: lab test")
    }
    return lines
  }
}
