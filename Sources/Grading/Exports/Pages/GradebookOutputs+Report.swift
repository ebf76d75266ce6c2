import Decisions
import Foundation
import GradePolicy
import Settings
import TerminalOutput

extension GradebookOutputs {
  /// Writes the class report, and beside it a folder with the examples to project.
  package func report(to file: String) throws {
    let grades = try gradesForOutput()
    let statistics = try grades.columns.enumerated().map {
      ScenarioStatistics(grades, column: $0, scores: try open.scores(of: $1))
    }
    let folder = (file as NSString).deletingPathExtension + "-examples"
    let reteaching = try ReteachingPages(
      grades, assignments: item.map(grades.schedule.assignments(in:)) ?? grades.schedule.assignments,
      folder: (folder as NSString).lastPathComponent, from: open)
    let answers = try grades.columns.compactMap {
      try AnswersSection.html(for: $0, of: grades, from: open.gradebook)
    }
    let page = try ClassPage(grades, statistics: statistics).html(after: reteaching.sections, before: answers)
    try protected.write(Data(page.utf8), as: .page, to: file)
    Screen.say("see:    \(file), in a browser. It contains names and grades, so keep it private.")
    guard !reteaching.files.isEmpty else { return }
    try makeFolder(folder)
    for (name, page) in reteaching.files {
      try protected.write(Data(page.utf8), as: .page, to: "\(folder)/\(name)")
    }
    Screen.say("        \(folder)/ has the common mistakes without names, to show in class.")
  }
}
