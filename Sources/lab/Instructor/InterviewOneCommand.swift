import ArgumentParser
import Decisions
import GradebookDatabase
import Interviews
import Platform

/// `lab gradebook --interview` starts this for each student.
struct InterviewOneCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "interview-one", abstract: "Find the interview questions of one student.",
    shouldDisplay: false)

  @Option var gradebook: String
  @OptionGroup var selection: ItemOptions
  @Option var student: String
  @Option var language: String
  @Option var output: String

  func run() throws {
    CurrentProcess.endWithParent()
    let open = try OpenGradebook(Gradebook(reading: gradebook), warns: false)
    let item = try open.neededItem(week: selection.week, assignment: selection.assignment)
    guard let candidate = try Candidate.all(in: item, from: open, only: student).first else {
      throw LabError("\(student) has no graded code in \(item.name)")
    }
    try candidate.writeSheet(to: output, in: Lab.language(language) ?? .english, from: open.gradebook)
  }
}
