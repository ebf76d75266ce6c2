import Decisions
import Diagnosis
import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Settings
import SharedRecords
import Stories

/// The feedback pages of a class for one week or assignment.
package struct FeedbackPages: Sendable {
  /// One student's page, and the diagrams that it links to.
  package struct Page {
    package let feedback: StudentFeedback
    /// By file name.
    package let diagrams: [String: Data]

    package init(feedback: StudentFeedback, diagrams: [String: Data]) {
      self.feedback = feedback
      self.diagrams = diagrams
    }
  }

  package let grades: ClassGrades
  package let item: GradeItem
  private let open: OpenGradebook
  private let scores: [String: [ScenarioRecord]]
  private let released: [String: Set<String>]

  package init(_ grades: ClassGrades, item: GradeItem, from open: OpenGradebook) throws {
    self.grades = grades
    self.item = item
    self.open = open
    scores = try open.scores(of: item)
    released = try open.gradebook.releasedStages()
  }

  /// Whether a student has results that are not shown because they are not due.
  package func withholds(from row: ClassGrades.Row) -> Bool {
    row.pieces(of: item).contains {
      $0.grade.submission != nil && !$0.isVisible(at: grades.now, released: released)
    }
  }

  /// A student's page; nil if there is nothing to tell them yet.
  ///
  /// - Parameter name: What the names of the diagrams begin with.
  package func page(for row: ClassGrades.Row, named name: String) throws -> Page? {
    try page(
      for: row, showing: row.pieces(of: item).filter { $0.isVisible(at: grades.now, released: released) },
      diagramsNamed: name)
  }

  /// Whether `lab grade --release` has released all that counts in a part.
  package func isReleased(_ piece: PartGrade) -> Bool { piece.isReleased(released) }

  /// A student's page about some parts of the item. Without a name, no diagrams are drawn.
  package func page(for row: ClassGrades.Row, showing shown: [PartGrade], diagramsNamed name: String?) throws
    -> Page?
  {
    guard shown.contains(where: { $0.grade.isClassGraded || $0.grade.state != .notSubmitted }) else {
      return nil
    }
    var (runs, diagrams): ([String: StudentFeedback.FailingRun], [String: Data]) = ([:], [:])
    for piece in shown {
      let scenarios = piece.grade.scores(among: scores)
      for result in piece.results where released[result.identity] != nil {
        let stages = piece.grade.stages.filter { $0.attempt == result.identity }.map(\.id)
        for (id, run) in try open.gradebook.releasedRuns(of: result.identity) ?? [:]
        where scenarios.contains(where: { $0.scenario == id && stages.contains($0.stage) }) {
          let trace = try FailureTrace(json: run.trace)
          let file =
            grades.settings.rules(of: piece.part.week).showsPictures ? name.map { "\($0)-\(id).html" } : nil
          if let file, let stage = piece.grade.stages.first(where: { $0.attempt == result.identity }) {
            diagrams[file] = try Language.using(names: open.codeNames(stage: stage.id, digest: stage.digest))
            {
              Data(try SpaceTimeDiagram.html(trace.picture).utf8)
            }
          }
          runs[id] = StudentFeedback.FailingRun(trace, isRepeatable: run.isRepeatable, page: file)
        }
      }
    }
    let feedback = StudentFeedback(
      grades, row: row, item: item, scores: shown.flatMap { $0.grade.scores(among: scores) }, runs: runs,
      shown: shown)
    return Page(feedback: try feedback.usingCodeNames(from: open), diagrams: diagrams)
  }
}
