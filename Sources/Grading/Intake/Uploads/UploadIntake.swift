import Curriculum
import Foundation
import GradebookDatabase
import Platform
import Rosters
import Settings
import SharedRecords

/// Passes uploads to `ClassIntake`, each for the week or assignment that it was sent for. Repeating that applies later corrections.
package struct UploadIntake {
  private let gradebook: Gradebook
  private let options: IntakeOptions
  private let terms: (Suite) throws -> GradingTerms

  /// Prepares the intake. `terms` gives those under which an unreadable file is recorded.
  package init(
    _ gradebook: Gradebook, settings: CourseSettings, course: [Suite],
    terms: @escaping (Suite) throws -> GradingTerms
  ) {
    self.gradebook = gradebook
    options = IntakeOptions(settings: settings, course: course)
    self.terms = terms
  }

  /// Records uploads and their receipts, and returns a report per week.
  ///
  /// - Parameters:
  ///   - uploads: The oldest first.
  ///   - splitsWeeks: Whether an upload for a week whose assignments have different teams counts for the team of each, and is not held.
  package func run(_ uploads: [UploadedFile], splitsWeeks: Bool = false) throws -> [String: IntakeReport] {
    var reports: [String: IntakeReport] = [:]
    let groups = Dictionary(grouping: uploads, by: \.item.name).values.sorted {
      $0[0].number < $1[0].number
    }
    for group in groups {
      for suite in options.course where group[0].item.weeks.contains(suite.week) {
        reports[suite.week, default: IntakeReport()].append(
          try take(group, for: group[0].item, in: suite, splitsWeeks))
      }
      for upload in group {
        try gradebook.recordReceipt(
          number: upload.number, receivedMilliseconds: upload.receivedMilliseconds)
      }
    }
    return reports
  }

  /// Tells the instructor that receipts were missing from the gradebook.
  package static func remark(onMissing numbers: [Int64]) -> String {
    "The gradebook lacked \(numbers.count.counted("upload")). Recording with the receipt's time: receipt "
      + numbers.map(String.init).abbreviated(to: 20)
  }

  private func take(_ uploads: [UploadedFile], for item: GradeItem, in suite: Suite, _ splitsWeeks: Bool)
    throws -> IntakeReport
  {
    func run(_ uploads: [UploadedFile], for assignment: GradeItem?) throws -> IntakeReport {
      guard !uploads.isEmpty else { return IntakeReport() }
      var options = options
      options.assignment = assignment
      options.isPartOfWeek = item.kind == .week
      return try ClassIntake.run(uploads, terms: terms(suite), options: options, into: gradebook)
    }
    guard item.kind == .week else { return try run(uploads, for: item) }
    let assignments = options.assignments(in: suite)
    let divided =
      splitsWeeks
      ? try IntakeTeams(gradebook, roster: gradebook.students(), in: assignments, usesRoster: false).divided
      : []
    let splitBefore = Set(
      try gradebook.submittedFiles(week: suite.week).filter { $0.scope.stages != nil }.map(\.source))
    func isSplit(_ upload: UploadedFile) -> Bool {
      divided.contains(upload.sender) || splitBefore.contains((upload.path as NSString).lastPathComponent)
    }
    var report = try run(uploads.filter { !isSplit($0) }, for: nil)
    // Leaving one assignment's team withdraws a submission for the whole week. The second pass restores it for the others.
    for assignment in assignments { _ = try run(uploads.filter(isSplit), for: assignment) }
    for assignment in assignments { report.append(try run(uploads.filter(isSplit), for: assignment)) }
    return report
  }
}
