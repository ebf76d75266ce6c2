import GradebookDatabase
import Settings
import Submissions

/// Finds the files that say that they are for another assignment than the one that is graded.
struct DeclaredAssignment {
  private let assignments: [GradeItem]
  private let graded: GradeItem?
  private let renamings: [Renaming]

  init(_ options: IntakeOptions, renamings: [Renaming]) {
    self.renamings = renamings
    assignments = options.schedule.assignments.filter { $0.kind != .marked }
    graded = options.assignment
  }

  /// Why a file is not for the assignment; nil if nothing says so. A file for a week counts for all of its assignments.
  func conflict(of file: FoundFile, label: SubmissionLabel?) -> String? {
    guard let graded else { return nil }
    // The manifest outranks the name. Older archives have only the name.
    let named = file.ownName.packedFor(among: assignments.map(\.name))
    let declared = label?.stages?.map { stage in
      assignments.contains { $0.stages.contains(stage) } ? stage : renamings.currentName(of: stage)
    }
    guard let stages = declared ?? assignments.first(where: { $0.name == named })?.stages,
      !stages.isEmpty, !stages.contains(where: graded.stages.contains)
    else { return nil }
    let other = assignments.first { $0.stages.contains(where: stages.contains) }?.name ?? label?.assignment
    return "it was packed for \(other ?? "another assignment"), not for \(graded.name)"
  }
}
