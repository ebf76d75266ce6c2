import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Settings
import StudentCommands
import Submissions
import TerminalOutput

/// What is said about the packed work.
extension SubmitRun {
  /// One seed can miss a failure that the student has already seen, so the recorded results count too.
  func warnOfUnprovenStages(
    of suite: Suite, for item: GradeItem?, in course: Course, _ settings: StudentSettings
  ) {
    // Damaged records must not keep a student from handing in.
    guard let agenda = try? Agenda(settings, suites: context.topics.suites, in: course) else { return }
    for stage in suite.stages where item?.stages.contains(stage.id) ?? true {
      guard let status = agenda.status(of: stage), let latest = status.latest else { continue }
      guard !status.passesNow, !status.isProvided, latest != .notImplemented else { continue }
      if status.isOutdated || latest == .passed {
        Screen.warn("\(stage.id) has no full test of this code. Type: lab test \(stage.id)")
      } else {
        Screen.warn("\(stage.id) has failed a test of this code. See: lab test \(stage.id)")
      }
    }
  }

  static func lines(_ packed: PackedSubmission, _ suite: Suite, in folder: URL) throws -> [Text] {
    var lines = [Screen.paint("Goes in", .bold)]
    let files = packed.sources.files.sorted { $0.key < $1.key }
    lines += files.map { "  \($0.key)  \(Screen.paint("\($0.value.count) bytes", .grey))" }
    let author: Text? = packed.sources.label.author.map {
      "  \(SubmissionForm.fileName), from the student \(Screen.harmless($0))"
    }
    lines.append(author ?? "  \(SubmissionForm.fileName)")
    // What the course handed out is nothing that anybody expects to be graded, and neither are texts and pictures.
    let handedOut = try suite.written(in: packed.sources.language).codeFolder(in: suite.starterFolder())
    let derived = try packed.sources.language.derivedFiles(of: suite)
    let code = packed.sources.dropped.filter { file in
      file.reason != .notSource && derived[file.path] == nil
        && !FileManager.default.contentsEqual(
          atPath: handedOut.appendingPathComponent(file.path).path,
          andPath: folder.appendingPathComponent(file.path).path)
    }
    if !code.isEmpty {
      lines += ["", Screen.paint("Stays out", .bold)]
      lines += code.map { "  \($0.path)  \(Screen.paint($0.reason.text, .grey))" }
    }
    lines += [
      "", "\(files.count) source files, \(packed.archive.count) bytes packed",
      "digest \(packed.sources.digest)",
    ]
    return lines
  }

  func checkArchive(
    _ archive: URL, _ digest: String, _ suite: Suite, _ versions: VersionCheck
  ) throws {
    let sources: GradedSources
    do { sources = try GradedSources(SubmissionReader().read(archive.path), for: suite) } catch {
      throw LabError(translatable: "\(archive.path) \(error)")
    }
    guard sources.digest == digest else {
      throw LabError(
        translatable: "the archive does not read back as what was packed. Type: lab submit \(suite.week)")
    }
    let result: Text =
      versions.newerRelease.map {
        "The archive is intact, and builds with your \($0). The grader may have an older version."
      }
      ?? "The archive is intact, and builds for the grader."
    Screen.say("\n" + Screen.paint("✔", .green) + " " + result)
  }
}
