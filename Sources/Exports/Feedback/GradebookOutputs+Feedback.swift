import Foundation
import Grades
import Records
import Reports
import Runner

extension GradebookOutputs {
  /// Writes a page for each student and week, and beside it the pictures of the failing runs that were released.
  package func feedback(into folder: String, in language: CourseLanguage = .english) throws {
    let grades = try grades()
    try makeFolder(folder)
    Language.select(language.rawValue)
    var pages = 0
    var pictures = 0
    for week in grades.weeks {
      let scores = try open.gradebook.countingScores(week: week.week)
      for row in grades.rows {
        guard let grade = row.weeks.first(where: { $0.week == week.week }), grade.submission != nil
        else { continue }
        let name = "\(row.student.id.asFileName)-\(week.week)"
        let released = try grade.result.flatMap { try open.gradebook.releasedRuns(of: $0.identity) } ?? [:]
        let runs = try released.mapValues { run in
          let trace = try FailureTrace(json: run.trace)
          let page = settings(week).showsPictures ? "\(name)-\(run.scenario).html" : nil
          if let page {
            try write(Data(SpaceTimeDiagram.html(trace.picture).utf8), to: "\(folder)/\(page)")
            pictures += 1
          }
          return StudentFeedback.FailingRun(trace, isRepeatable: run.isRepeatable, page: page)
        }
        let feedback = StudentFeedback(
          grades, row: row, week: week, scores: grade.scores(among: scores), runs: runs)
        try write(Data(feedback.page().utf8), to: "\(folder)/\(name).html")
        try write(Data(feedback.markdown().utf8), to: "\(folder)/\(name).md")
        pages += 1
      }
    }
    Language.select(CourseLanguage.english.rawValue)
    let drawn = pictures > 0 ? " Beside them are \(pictures) diagrams of failing runs." : ""
    try done("\(pages) pages are in \(folder), each as HTML and as Markdown.\(drawn)", "feedback")
  }

  private func settings(_ week: CourseWeek) -> WeekRules { open.settings.settings.rules(of: week.week) }
}
