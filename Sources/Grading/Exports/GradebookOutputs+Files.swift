import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import TerminalOutput

extension GradebookOutputs {
  /// Writes the code of each of a student's submissions into a folder of its own, and says which ones count.
  package func submittedFiles(of student: Student, into folder: String) throws {
    let grades = try grades()
    let counting = grades.row(of: student.id).map { row in grades.columns.flatMap(row.pieces) } ?? []
    var seen: Set<Int64> = []
    let submissions = try grades.columns.flatMap { try open.submissions(of: student, for: $0) }.filter {
      try seen.insert($0.id).inserted && !open.gradebook.paths(of: $0.digest).isEmpty
    }
    guard !submissions.isEmpty else {
      throw UsageError(
        "\(student.id) has submitted no code. See: lab gradebook \(student.id.asShellWord)\(open.option)")
    }
    guard (try? FileManager.default.contentsOfDirectory(atPath: folder))?.isEmpty != false else {
      throw UsageError("--files: \(folder) is not empty. Name a new folder")
    }
    try makeFolder(folder)
    for submission in submissions {
      let own = "\(folder)/\(submission.scope.name)-\(submission.id)"
      for (path, content) in try open.gradebook.files(of: submission.digest) {
        let file = URL(fileURLWithPath: "\(own)/\(submission.week)/\(path)")
        try NotWritable.writing(file) {
          try FileSystem.makePrivateFolderWithParents(file.path.parentPath)
          try content.writePrivately(to: file)
        }
      }
      let stages = counting.flatMap(\.grade.stages).filter { $0.digest == submission.digest }.map(\.id)
      Screen.say(verbatim: own + (stages.isEmpty ? "" : "  counts for \(stages.joined(separator: " "))"))
    }
  }
}
