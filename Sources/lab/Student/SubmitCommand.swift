import ArgumentParser
import Foundation
import Platform
import Records
import Reports
import Runner
import Sessions
import Submissions

struct SubmitCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "submit", abstract: "Pack what will be graded, and show it.",
    discussion: """
      Writes week1-submission.tar.gz beside the week's folder: your modules' sources and SUBMISSION.md, in which you say \
      with whom and with what you worked. Nothing is sent anywhere: you hand the file in yourself.
      """)

  @Argument(help: "The week, where it is not clear from the folder.") var week: String?
  @Flag(help: "Read the archive back and build it as the grader will.") var check = false

  func run() throws {
    let course = try Lab.openCourse()
    if week == nil { try requireOneWeek(in: course) }
    let suite = try Lab.suite(in: course, named: week)
    let folder = course.folder(of: suite)
    let packed: PackedSubmission
    do {
      var reader = SubmissionReader()
      reader.readsCodeAlone = true
      let submitted = try reader.read(folder.path)
      try requireForm(submitted, suite, course)
      packed = try PackedSubmission(submitted, of: suite)
    } catch let refusal as SubmissionRefusal {
      throw UsageError("\(suite.week)/ \(refusal)\nNothing was packed.")
    }
    let archive = course.folder.appendingPathComponent("\(suite.week)-submission.tar.gz")
    do { try packed.archive.write(to: archive, options: .atomic) } catch {
      throw CourseError.notWritable(path: archive.path, reason: error.localizedDescription)
    }
    for line in try Self.lines(packed, suite, in: folder) { Screen.say(line) }
    if check { try checkArchive(archive, packed.sources.digest, suite, course) }
    Screen.say("\nHand in this file: \(archive.path)")
    if !check { Screen.say("To see that it builds for the grader, too: lab submit \(suite.week) --check") }
  }

  /// Throws if several weeks are started, and the current folder is none of them: nobody hands in the wrong one by chance.
  private func requireOneWeek(in course: Course) throws {
    let started = Lab.startedSuites(in: course).map(\.week)
    guard started.count > 1, Lab.currentFolder.standardizedFileURL == course.folder.standardizedFileURL else {
      return
    }
    throw UsageError("which week? Type: lab submit \(started.joined(separator: ", or: lab submit "))")
  }

  /// Throws unless the form is filled in; writes an empty one where there is none.
  private func requireForm(_ submitted: SubmittedFiles, _ suite: Suite, _ course: Course) throws {
    let file = course.folder(of: suite).appendingPathComponent(SubmissionForm.fileName)
    let name = "\(suite.week)/\(SubmissionForm.fileName)"
    guard let written = submitted.files[SubmissionForm.fileName] else {
      let spent = try StatusReport(ProgressStore(file: course.database), suites: [suite]).weeks[0].stages
        .reduce(0) { $0 + $1.spentMilliseconds }
      let form = SubmissionForm.empty(
        suite, course.language, hours: spent == 0 ? nil : Double(spent) / 3_600_000,
        asksForTeam: try StudentSettings(in: course, suites: Lab.suites).settings.rules(of: suite.week)
          .allowsTeams)
      do { try form.write(to: file, atomically: true, encoding: .utf8) } catch {
        throw CourseError.notWritable(path: file.path, reason: error.localizedDescription)
      }
      throw UsageError(
        """
        nothing was packed yet: say first with whom and with what you worked.
        Fill in \(name), which has just been written for you, then type again: lab submit \(suite.week)
        """)
    }
    let open = SubmissionForm(written).open
    guard open.isEmpty else {
      let titles = open.map { "\"\($0.title(course.language))\"" }.joined(separator: ", ")
      throw UsageError(
        """
        nothing was packed: \(name) has no answer below \(titles).
        Fill it in, then type again: lab submit \(suite.week)
        """)
    }
  }

  private static func lines(_ packed: PackedSubmission, _ suite: Suite, in folder: URL) throws -> [String] {
    var lines = [Screen.paint("Goes in", .bold)]
    let files = packed.sources.files.sorted { $0.key < $1.key }
    lines += files.map { "  \($0.key)  \(Screen.paint("\($0.value.count) bytes", .grey))" }
    lines.append("  \(SubmissionForm.fileName)")
    // What the course handed out is nothing that anybody expects to be graded, and neither are texts and pictures.
    let handedOut = try suite.starterFolder()
    let code = packed.sources.dropped.filter { file in
      file.reason != .notSwift
        && !FileManager.default.contentsEqual(
          atPath: handedOut.appendingPathComponent(file.path).path,
          andPath: folder.appendingPathComponent(file.path).path)
    }
    if !code.isEmpty {
      lines += ["", Screen.paint("Stays out", .bold)]
      lines += code.map { "  \($0.path)  \(Screen.paint($0.reason.description, .grey))" }
    }
    lines += [
      "", "\(files.count) source files, \(packed.archive.count) bytes packed",
      "digest \(packed.sources.digest)",
    ]
    return lines
  }

  private func checkArchive(_ archive: URL, _ digest: String, _ suite: Suite, _ course: Course) throws {
    let sources: GradedSources
    do { sources = try GradedSources(SubmissionReader().read(archive.path), for: suite) } catch {
      throw LabError("\(archive.path) \(error)")
    }
    guard sources.digest == digest else {
      throw LabError("the archive does not read back as what was packed. Type: lab submit \(suite.week)")
    }
    Screen.note("\nbuilding it as the grader will …")
    let graded = try GradedPackage.write(
      sources.files, for: suite, to: course.hidden.appendingPathComponent("check"))
    _ = try SwiftBuild(suite, in: graded).build()
    Screen.say("\n\(Screen.paint("✔", .green)) It reads back as it was packed, and builds for the grader.")
  }
}
