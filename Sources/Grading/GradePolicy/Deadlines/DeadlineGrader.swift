import Foundation
import GradebookDatabase
import Localization
import Settings
import SharedRecords

/// Chooses the submission that counts for the stages of one deadline, and computes their points and late penalty.
struct DeadlineGrader {
  let records: ClassRecords
  let settings: CourseSettings
  let week: CourseWeek
  /// What the week's stages are worth.
  let weekRules: WeekRules
  let deadline: Deadline
  /// The student's free days that are left.
  let freeDays: Int
  /// The student's submissions for these stages.
  let submissions: [Submission]
  /// The digests whose results the instructor accepted, whatever a newer toolchain would give.
  let accepted: Set<String>

  var rules: WeekRules { deadline.rules }

  /// The grade for this deadline's stages alone.
  ///
  /// - Parameters:
  ///   - choice: The instructor's choice of a submission. It counts even if it came after the hard stop.
  ///   - former: The submission that counted before an extension. It keeps counting if it gives more points.
  func grade(of assignment: String, choice: Override?, former: Submission?) -> PartGrade {
    var blank = PartGrade(
      part: deadline.part, classDue: deadline.classDue,
      grade: Grade(name: assignment, state: .notSubmitted, maxPoints: deadline.part.maxPoints))
    blank.grade.dueDate = deadline.due
    blank.grade.lastMoment = deadline.hardStop ?? deadline.due
    func order(of submission: Submission) -> (Date, Int, Int64) {
      (deadline.time(of: submission), submission.receivedMilliseconds, submission.id)
    }
    let own = submissions.sorted { order(of: $0) < order(of: $1) }.inOrderOfArrival
    if let choice, let chosen = own.first(where: { choice.kind == .choice(digest: $0.digest) }) {
      blank.grade.notes.append("\(choice.who) chose the submission that counts: \(choice.reason)")
      blank.candidates = [chosen]
      return filled(blank, from: chosen)
    }
    let inTime = own.filter { !deadline.excludes(first(like: $0)) }
    blank.excluded = own.filter { !inTime.contains($0) }
    // After a checkpoint, further submissions are expected: they are for the week's next deadline.
    let hasMetCheckpoint = deadline.isCheckpoint && !inTime.isEmpty
    if !blank.excluded.isEmpty, !hasMetCheckpoint {
      blank.grade.notes.append("\(blank.excluded.count) submitted after the hard stop, not counted")
    }
    let hasMissedCheckpoint = deadline.isCheckpoint && inTime.isEmpty && !own.isEmpty
    if hasMissedCheckpoint {
      for outline in week.stages where deadline.part.has(stage: outline.id) {
        add(outline, from: nil, digest: nil, to: &blank.grade)
      }
    }
    let work = withoutStarters(readable(inTime, notes: &blank.grade.notes))
    let candidates = withOwnWork(work, notes: &blank.grade.notes)
    blank.hasOnlyProvidedCode =
      !candidates.isEmpty && candidates.allSatisfy { providedStages(of: $0) == deadline.part.stages }
    return choose(among: candidates, former: former, blank)
  }

  /// The results that the stages count from, the newest first; nil unless every stage has one.
  func results(of submission: Submission) -> [ClassRecords.Result]? {
    let all = records.results[ClassRecords.Work(week: submission.week, digest: submission.digest)] ?? []
    guard !deadline.part.stages.isEmpty else { return all.first.map { [$0] } }
    let indexes = deadline.part.stages.compactMap { stage in all.firstIndex { $0.has(stage: stage) } }
    guard indexes.count == deadline.part.stages.count else { return nil }
    return Set(indexes).sorted().map { all[$0] }
  }

  /// The earliest submission of these very files: handing in the same again makes nothing late.
  func first(like submission: Submission) -> Submission {
    let copies = submissions.lazy.filter { $0.digest == submission.digest }
    return copies.min { deadline.time(of: $0) < deadline.time(of: $1) } ?? submission
  }
}

extension ClassRecords.Result {
  /// Whether the attempt ran a stage.
  package func has(stage id: String) -> Bool { onlyStages?.contains(id) ?? true }
}
