import CourseFolder
import Curriculum
import Foundation
import Platform
import ProgressDatabase
import StudentCommands
import Submissions
import TerminalOutput

extension Membership {
  /// Fetches an archive that was sent, and restores its code in each of its weeks.
  package func restore(receipt: Int64, among suites: [Suite]) throws {
    let archive = try SubmissionReader().read(
      archive: self.archive(withReceipt: receipt))
    let sent = suites.compactMap { suite in
      (try? GradedSources(archive, for: suite)).map {
        (suite: suite.written(in: $0.language), files: $0.files)
      }
    }
    guard !sent.isEmpty else {
      throw UsageError(
        "this lab lacks the exercise of receipt \(receipt). Install your instructor's newest lab")
    }
    for (suite, files) in sent {
      if let present = course.programmingLanguage(of: suite), present.id != suite.language.id {
        throw UsageError(
          "receipt \(receipt) is in \(suite.language.name), but \(suite.week)/ is in \(present.name). Move that folder away first"
        )
      }
      if course.programmingLanguage(of: suite) == nil {
        _ = try Course.start(suite, in: course.folder, language: nil)
        try suite.language.prepare(course)
      }
      let history = SourceHistory(of: suite.week, in: course, store: try ProgressStore(file: course.database))
      try HistoryScreen(history).restore(history.store(submitted: files, of: suite))
    }
  }
}
