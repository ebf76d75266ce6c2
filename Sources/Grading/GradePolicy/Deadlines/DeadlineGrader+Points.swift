import GradebookDatabase
import Localization
import Settings
import SharedRecords

/// What one submission earns.
extension DeadlineGrader {
  /// The grade that a submission gives if it counts.
  func filled(_ blank: PartGrade, from submission: Submission) -> PartGrade {
    var piece = blank
    let first = first(like: submission)
    piece.grade.submission = submission
    if deadline.needsExactTime(of: first) {
      piece.grade.doubts = [.time]
      piece.grade.untimed = [first]
    }
    if first.timeSource == .canvasLate {
      piece.grade.notes.append("Canvas marks it as late, by an unknown amount")
    }
    piece.outdated = outdatedResults(of: submission)
    guard let results = results(of: submission) else {
      piece.grade.state = pendingState(of: submission)
      return piece
    }
    if let own = ungradedOwnSubmission(before: submission) {
      piece.grade.state = pendingState(of: own)
      piece.grade.notes.append(
        "the stages with catch-up code count from \(own.source), an earlier submission that is not graded yet"
      )
      return piece
    }
    piece.grade.state = .graded
    piece.grade.result = results.first
    piece.results = results
    addStages(of: submission, from: results, to: &piece)
    let doubts = CodeDoubt.all(about: submission, with: results, in: piece, records, settings)
    piece.grade.notes += doubts.map(\.note)
    if !accepted.contains(submission.digest) { piece.codeDoubts = doubts }
    if !deadline.isUncertain(first) { addLatePenalty(received: deadline.time(of: first), to: &piece.grade) }
    return piece
  }

  /// Each stage counts from the newest result that has it.
  private func addStages(
    of submission: Submission, from results: [ClassRecords.Result], to piece: inout PartGrade
  ) {
    let provided = providedStages(of: submission)
    for (index, result) in results.enumerated() {
      for outline in result.stages where deadline.part.has(stage: outline.id) {
        let hasNewerResult = results[..<index].contains { $0.has(stage: outline.id) }
        let isRemoved = week.isExercise && !week.stages.contains { $0.id == outline.id }
        if hasNewerResult || isRemoved { continue }
        if provided.contains(outline.id) {
          addCatchUpStage(outline, of: submission, to: &piece)
        } else {
          add(outline, from: result, digest: submission.digest, to: &piece.grade)
        }
      }
    }
  }

  private func addCatchUpStage(_ outline: StageOutline, of submission: Submission, to piece: inout PartGrade)
  {
    guard let own = ownSubmission(for: outline.id, before: submission) else {
      add(outline, from: nil, digest: nil, to: &piece.grade)
      piece.grade.notes.append("\(outline.id) is catch-up code, which earns no points")
      return
    }
    let ownResult = result(in: outline.id, of: own)
    let ownOutline = ownResult?.stages.first { $0.id == outline.id } ?? outline
    add(ownOutline, from: ownResult, digest: own.digest, to: &piece.grade)
    if let ownResult, !piece.results.contains(ownResult) { piece.results.append(ownResult) }
    piece.grade.notes.append(
      "\(outline.id) is catch-up code, so its points are those of an earlier submission")
  }

  private func pendingState(of submission: Submission) -> Grade.State {
    let work = ClassRecords.Work(week: submission.week, digest: submission.digest)
    return records.labErrors.contains(work) ? .labError : .waiting
  }

  func add(
    _ outline: StageOutline, from result: ClassRecords.Result?, digest: String?, to grade: inout Grade
  ) {
    let stage = StageGrade(
      outline, title: week.title(of: outline.id, recorded: outline.title),
      worth: weekRules.worth(of: outline), earned: result?.pointsByStage[outline.id] ?? 0,
      digest: digest,
      attempt: result?.identity)
    guard stage.worth.points > 0 else { return }
    grade.stages.append(stage)
    guard !stage.worth.isBonus || weekRules.addsBonus else { return }
    grade.parts.append(
      Grade.Part(
        kind: stage.worth.isBonus ? .bonus : .stage, words: "\(stage.id) \(stage.title)",
        hundredths: stage.hundredths, maxHundredths: 100 * stage.worth.points))
  }
}
