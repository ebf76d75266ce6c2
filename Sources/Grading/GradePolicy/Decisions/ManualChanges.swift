import Foundation
import GradebookDatabase
import Localization
import Platform
import Settings

/// Applies one student's marks, adjustments, set grades and excuses to what their submissions earned.
struct ManualChanges {
  let schedule: Schedule
  /// The assignment of each part.
  let items: [GradeItem]
  let overrides: [Override]
  let adjustments: [Adjustment]

  /// - Parameter pieces: In the order of their due dates.
  func apply(to pieces: inout [PartGrade]) {
    precondition(items.count == pieces.count)
    for index in pieces.indices where !overrides.isEmpty {
      let part = pieces[index].part
      if let mark = overrides.last(where: { $0.kind.decidesMark && $0.scope.applies(to: part) }) {
        apply(mark, at: index, to: &pieces)
      }
      guard let (decision, isClear) = schedule.gradeDecision(in: part, of: items[index], among: overrides)
      else { continue }
      if isClear { apply(decision, at: index, to: &pieces) } else { hold(&pieces[index], for: decision) }
    }
    for index in pieces.indices where !pieces[index].isFixed {
      pieces[index].unclearDecisions += schedule.unclearAdjustments(
        in: pieces[index].part, of: items[index], among: adjustments)
      guard !pieces[index].unclearDecisions.isEmpty else { continue }
      pieces[index].grade.doubts.insert(.decision)
      pieces[index].grade.state = .held
    }
    applyAdjustments(to: &pieces)
  }

  private func hold(_ piece: inout PartGrade, for override: Override) {
    let content: UnclearDecision.Content =
      if case .set(let hundredths) = override.kind { .grade(hundredths: hundredths) } else { .excuse }
    piece.unclearDecisions.append(
      UnclearDecision(
        content: content, work: schedule.work(override.scope, override.basis), reason: override.reason))
  }

  private func applyAdjustments(to pieces: inout [PartGrade]) {
    // For each part with a deduction, the others that the deduction is about too.
    var reach: [Int: Set<Int>] = [:]
    for adjustment in adjustments {
      let work = schedule.work(of: adjustment)
      let all = pieces.indices.filter {
        schedule.meaning(of: .adjustment, about: work, for: pieces[$0].part, of: items[$0]) == .applies
      }
      let open = all.filter { !pieces[$0].isFixed }
      // It is about the work that was last due when it was made, or else about the work that was due first.
      let preferred = (work.basis.dueStages.reversed() + work.basis.stages).lazy.compactMap {
        [pieces] stage in
        open.first { pieces[$0].part.stages.contains(stage) }
      }
      guard let index = preferred.first ?? open.first else {
        let points = Decimals.text(hundredths: adjustment.hundredths)
        if let last = all.last {
          pieces[last].grade.notes.append("an adjustment of \(points) does not apply: \(adjustment.reason)")
        }
        continue
      }
      pieces[index].grade.parts.append(
        Grade.Part(
          kind: .adjustment, words: "\(adjustment.reason) (\(adjustment.who))",
          hundredths: adjustment.hundredths))
      if adjustment.hundredths < 0 { reach[index, default: []].formUnion(open) }
    }
    for (index, others) in reach.sorted(by: { $0.key < $1.key }) {
      settle(at: index, with: others.sorted(), in: &pieces)
    }
  }

  private func apply(_ override: Override, at index: Int, to pieces: inout [PartGrade]) {
    var piece = pieces[index]
    let cause = override.reason.isEmpty ? override.who : "\(override.reason) (\(override.who))"
    // Points that were given out of another maximum keep their proportion.
    func scaled(_ hundredths: Int) -> Int {
      guard let before = override.maxPoints, before != piece.part.maxPoints else { return hundredths }
      piece.grade.notes.append(
        "\(Decimals.text(hundredths: hundredths)) of \(before) points, scaled to the maximum of \(piece.part.maxPoints)"
      )
      return hundredths.scaled(by: piece.part.maxPoints, over: before)
    }
    switch override.kind {
    case .mark(let given):
      let hundredths = scaled(given)
      piece.grade.state = .graded
      piece.grade.parts = [
        Grade.Part(
          kind: .mark, words: override.reason.isEmpty ? "marked by \(override.who)" : Text(verbatim: cause),
          hundredths: hundredths, maxHundredths: 100 * piece.part.maxPoints)
      ]
    case .set(let given):
      let hundredths = scaled(given)
      let share = share(
        of: hundredths, at: index, among: pieces, in: schedule.work(override.scope, override.basis))
      piece.grade.parts.append(
        Grade.Part(
          kind: .set,
          words: "\(override.scope.name) is set to \(Decimals.text(hundredths: hundredths)): \(cause)",
          hundredths: share - piece.points))
      piece.grade.state = .graded
      piece.grade.untimed = []
      piece.isFixed = true
    case .excused:
      piece.grade.state = .excused
      piece.grade.parts = []
      piece.isFixed = true
      piece.grade.notes = [
        override.reason.isEmpty
          ? "excused from this work in the table of marks (\(override.who))"
          : "excused from this work: \(cause)"
      ]
    case .cleared, .unmarked, .accepted, .choice: break
    }
    if piece.isFixed {
      piece.grade.doubts = []
      piece.codeDoubts = []
      piece.unclearDecisions = []
      piece.awaited = []
      piece.grade.outdated = []
    }
    pieces[index] = piece
  }

  /// A grade that was set for several parts is divided in proportion to their points, so that the shares add up exactly.
  private func share(of hundredths: Int, at index: Int, among pieces: [PartGrade], in work: DecidedWork)
    -> Int
  {
    let all = pieces.indices.filter { pieces[$0].part.ids.contains(where: work.ids.contains) }
    let hasPoints = all.contains { pieces[$0].part.maxPoints > 0 }
    func weight(upTo end: Int) -> Int {
      all.filter { $0 < end }.reduce(0) { $0 + (hasPoints ? pieces[$1].part.maxPoints : 1) }
    }
    let total = weight(upTo: pieces.count)
    return hundredths * weight(upTo: index + 1) / total - hundredths * weight(upTo: index) / total
  }

  /// Takes what a part lacks from the others, and cancels the rest.
  private func settle(at index: Int, with others: [Int], in pieces: inout [PartGrade]) {
    let words: Text = "a deduction that is shared with another deadline"
    for other in others where !pieces[other].grade.isPending {
      let amount = min(-pieces[index].points, pieces[other].points)
      guard amount > 0 else { continue }
      pieces[index].grade.parts.append(Grade.Part(kind: .carried, words: words, hundredths: amount))
      pieces[other].grade.parts.append(Grade.Part(kind: .carried, words: words, hundredths: -amount))
    }
    guard pieces[index].points < 0 else { return }
    pieces[index].grade.parts.append(
      Grade.Part(kind: .floor, words: "never below 0", hundredths: -pieces[index].points))
  }
}
