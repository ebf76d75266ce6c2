import ArgumentParser
import Builds
import Curriculum
import Decisions
import Exercises
import Foundation
import GradePolicy
import GradebookDatabase
import Grader
import KnownBugs
import Languages
import Platform
import Runner
import Submissions
import TerminalOutput

struct DiagnoseCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "diagnose",
    abstract: "Find the known bugs that fail like a submission, to help you advise its student.",
    discussion: """
      lab diagnose ada --week week1        a student in the gradebook
      lab diagnose ada.zip --week week1    an ungraded submission (runs it first)

      Compares which scenarios fail, and how, with the course's mutants: copies of the solution with one \
      deliberate bug each. It never changes points. Needs an instructor's installation.
      """)

  @Argument(help: "A student, or a folder or archive.") var submission: String
  @Option(help: "The topic.") var week: String
  @OptionGroup var options: GradebookOptions
  @Flag(help: "Run an ungraded submission without a sandbox. Use this only for code that you trust.")
  var unsandboxed = false

  func run() throws {
    Lab.topics.useExercises(beside: nil)
    let suite = try Lab.topics.suite(week)
    guard suite.exercise == nil else { throw UsageError("this does not work in an exercise") }
    let patches = try SolutionCourse.repository().appendingPathComponent("Tests/Mutants/\(suite.week)")
    let bugs = try PlantedBugs(in: patches)
    guard !bugs.bugs.isEmpty else {
      throw UsageError(
        "the mutants of \(suite.week) have no failure signatures yet. To record them, see: lab read contributing"
      )
    }
    let isFiles = FileManager.default.fileExists(atPath: submission)
    if !isFiles, submission.contains("/") {
      throw UsageError(
        "there is no folder or archive \(submission). If you meant a student, give an id or name "
          + "without a slash")
    }
    let signature = isFiles ? try signatureOfFiles(suite) : try signatureOfStudent(suite)
    try bugs.showMatches(of: signature, patches: patches)
  }

  private func signatureOfStudent(_ suite: Suite) throws -> FailureSignature {
    let open = try options.read()
    let student = try open.student(submission)
    let grade = try open.grades(of: open.item(for: suite)).row(of: student.id)?.cells.first
    guard let digest = grade?.submission?.digest, grade?.result != nil else {
      throw UsageError("\(student.id) has no graded submission in \(suite.week)")
    }
    return FailureSignature(try open.gradebook.countingScores(week: suite.week)[digest] ?? [])
  }

  private func signatureOfFiles(_ suite: Suite) throws -> FailureSignature {
    let sources: GradedSources
    let opener = SubmissionOpener(for: suite, course: Lab.topics.suites, isSandboxed: !unsandboxed)
    do { sources = try opener.sources(at: submission) } catch {
      throw UsageError("\(submission) \(error)")
    }
    Screen.note("building and running the submission; this takes a minute or two …")
    let bench = try GradingBench.shared(for: suite.written(in: sources.language), isSandboxed: !unsandboxed)
    try bench.prepare()
    return try bench.withProgram(of: sources.files) { program in
      let runner = SuiteRunner(
        program: program.path, baseSeed: .random(in: .min ... .max),
        mode: .diagnosis(isSandboxed: bench.isSandboxed, limits: GradingLimits(language: sources.language)))
      return FailureSignature(of: suite.stages.flatMap(\.scenarios), runner)
    }
  }
}
