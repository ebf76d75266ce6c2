import Foundation
import GradebookDatabase
import Localization
import Settings

/// What a student has in the stages of one week that are due together. Weeks and assignments are sums of these.
public struct PartGrade: Sendable, Equatable {
  /// The stages.
  public let part: GradeItem.Part
  /// The class's due date.
  public let classDue: Date?
  /// The points for these stages alone.
  public var grade: Grade
  /// The results that the stages count from.
  public var results: [ClassRecords.Result] = []
  /// The submissions that came after the hard stop.
  public var excluded: [Submission] = []
  /// The last submission, if an earlier one counts because it gives at least as many points.
  public var weakerLater: Submission?
  /// A submission that would give more points than the one that counts.
  public var better: Submission?
  /// The submissions of which the one with the most points counts.
  public var candidates: [Submission] = []
  /// Whether all of the student's submissions have catch-up code for all of its stages.
  public var hasOnlyProvidedCode: Bool = false
  /// Those of the candidates that the grade waits for, although another one is graded.
  public var awaited: [Submission] = []
  /// The instructor's decisions that hold the grade.
  package var unclearDecisions: [UnclearDecision] = []
  /// Whether the instructor set the grade or excused the student, so that nothing else changes it.
  public var isFixed: Bool = false
  /// The submissions that may count, and whose failure may be due to the toolchain or the contract.
  public var codeDoubts: [CodeDoubt] = []
  /// The outdated results of the submissions that may count, also if the instructor has set the grade.
  public var outdated: Set<OutdatedResult> = []

  var points: Int { grade.sum { _ in true } }
  var isGraded: Bool { grade.state == .graded }
  var hasLatePenalty: Bool { grade.parts.contains { $0.kind == .late } }

  /// Whether its stages earned all that they can, before lateness.
  var hasFullPoints: Bool {
    grade.sum { $0 == .stage || $0 == .bonus } >= 100 * (part.maxPoints + part.maxBonusPoints)
  }

  /// Its stages in a sentence: "1D, 1E".
  public var stageNames: String { part.stages.isEmpty ? part.week : part.stages.joined(separator: ", ") }
}

extension Grade {
  /// The sum of some parts, in the order of their due dates.
  public init(name: String, combining pieces: [PartGrade]) {
    let counted = pieces.filter { $0.grade.state != .excused }
    let grades = counted.map(\.grade)
    let maxPoints = pieces.reduce(0) { $0 + $1.part.maxPoints }
    self = grades.last ?? Grade(name: name, state: .excused, maxPoints: maxPoints)
    self.name = name
    self.maxPoints = maxPoints
    guard pieces.count > 1 else {
      notes = pieces.first?.grade.notes ?? []
      return
    }
    // One part that is held or pending makes the sum so.
    let held = grades.first { $0.state == .held }
    let pending = grades.first(where: \.isPending)
    let graded = grades.first { $0.state == .graded }
    if let decisive = held ?? pending ?? graded { state = decisive.state }
    if let last = grades.last(where: { $0.submission != nil }) {
      submission = last.submission
      result = last.result
    }
    stages = grades.flatMap(\.stages).sorted { $0.id < $1.id }
    parts = Self.parts(of: counted)
    notes = Self.notes(of: pieces)
    doubts = Set(grades.flatMap(\.doubts))
    outdated = Set(grades.flatMap(\.outdated))
    untimed = grades.flatMap(\.untimed).reduce(into: []) { if !$0.contains($1) { $0.append($1) } }
    isClassGraded = grades.allSatisfy(\.isClassGraded)
    // The parts of one assignment share their free days.
    freeDaysSpent = Dictionary(grades.map { ($0.name, $0.freeDaysSpent) }, uniquingKeysWith: max).values
      .reduce(0, +)
    scale(from: counted.reduce(0) { $0 + $1.part.maxPoints })
  }

  /// Makes up for the stages that are excused.
  private mutating func scale(from countedPoints: Int) {
    guard countedPoints < maxPoints else { return }
    guard countedPoints > 0 else {
      state = .excused
      parts = []
      stages = []
      return
    }
    let sum = sum { _ in true }
    parts.append(
      Part(
        kind: .excused,
        words: "scaled from \(countedPoints) to \(maxPoints) points, because some stages are excused",
        hundredths: sum.scaled(by: maxPoints, over: countedPoints) - sum))
  }

  private static func parts(of pieces: [PartGrade]) -> [Part] {
    let all = pieces.flatMap { piece in
      piece.grade.parts.map { part in
        var part = part
        if part.kind == .late { part.words = "for \(piece.stageNames): \(part.words)" }
        return part
      }
    }
    var merged: [Part] = []
    for part in all where [.carried, .set, .floor].contains(part.kind) {
      if let index = merged.firstIndex(where: { $0.kind == part.kind && $0.words == part.words }) {
        merged[index].hundredths += part.hundredths
      } else {
        merged.append(part)
      }
    }
    // A deduction that moved between these parts cancels out.
    merged.removeAll { $0.kind == .carried && $0.hundredths == 0 }
    let stages = all.filter { $0.kind == .stage || $0.kind == .bonus }
    let penalties = all.filter { $0.kind == .late }
    let adjustments = all.filter { $0.kind == .adjustment }
    return stages.sorted { $0.words.english < $1.words.english } + penalties + adjustments + merged
  }

  /// Each note says which stages it is about, unless all parts of one assignment have it.
  private static func notes(of pieces: [PartGrade]) -> [Text] {
    let isOneAssignment = pieces.allSatisfy { $0.grade.name == pieces[0].grade.name }
    let shared = pieces[0].grade.notes.filter { note in
      isOneAssignment && pieces.allSatisfy { $0.grade.notes.contains(note) }
    }
    return shared
      + pieces.flatMap { piece in
        piece.grade.notes.filter { !shared.contains($0) }.map { "for \(piece.stageNames): \($0)" }
      }
  }
}
