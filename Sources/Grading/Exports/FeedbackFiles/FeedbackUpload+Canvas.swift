import Archives
import Foundation
import GradePolicy
import GradebookDatabase
import Rosters
import Settings
import Submissions

/// Canvas takes the first two numbers in a name for a user and an attachment of that user's current submission. It shows the
/// file under that attachment's name (`infer_comment_context_from_filename`), so the file must have the attachment's format.
extension FeedbackUpload {
  private struct Upload {
    let file: SubmittedFile
    let attachment: Int
    let user: String
    /// The owner from whose account it came.
    let sender: Student
    /// Whether it is named after a group.
    let hasGroupName: Bool
  }

  mutating func addForCanvas() throws {
    let uploads = uploads()
    let senders = Dictionary(grouping: uploads, by: \.attachment).mapValues { Set($0.map(\.user)).count }
    // In a group assignment, every member sees a comment. Canvas names its file after the group, or lists it for each member.
    func isShared(_ upload: Upload) -> Bool { upload.hasGroupName || senders[upload.attachment] != 1 }
    let owned = Dictionary(
      grouping: uploads.flatMap { upload in upload.file.students.map { ($0, upload) } }, by: \.0)
    var groups: [Int: (upload: Upload, rows: [ClassGrades.Row])] = [:]
    var missing: [String] = []
    for row in pages.grades.rows {
      guard let page = try pages.page(for: row, named: "run") else { continue }
      let id = row.student.id
      let own = owned[id, default: []].map(\.1)
      guard let upload = own.last(where: { isShared($0) || $0.sender.id == id }) else {
        if own.isEmpty { missing.append(id) } else { undelivered.append(row) }
        continue
      }
      if isShared(upload) {
        groups[upload.attachment, default: (upload, [])].rows.append(row)
      } else {
        try add(page, to: upload)
        count += 1
      }
    }
    for (_, group) in groups.sorted(by: { $0.key < $1.key }) {
      try add(forGroup: group.rows, to: group.upload)
    }
    leaveOut(missing, because: "Canvas attaches feedback only to a file that the student uploaded there")
  }

  /// The files from Canvas that came from the account of one of their owners, the oldest first.
  private func uploads() -> [Upload] {
    let directory = StudentDirectory(pages.grades.rows.map(\.student))
    return files.compactMap { file -> Upload? in
      let name = Self.name(of: file)
      let owners = file.students.flatMap { directory.students(.id, $0) }
      // A group's name may end in a number, which looks like a user id.
      for case .canvas(let label, let user, let attachment, _, _) in name.readings {
        guard
          let sender = owners.first(where: {
            [$0.otherIDs[.canvas], $0.id].contains(user) || $0.id == "\(label)_\(user)"
          })
            ?? owners.first(where: { $0.otherIDs[.canvas] == nil && directory.students(named: label) == [$0] }
            )
        else { continue }
        let isOwnName = (directory.students(named: label) + directory.students(namedLike: label)).contains(
          sender)
        return Upload(
          file: file, attachment: attachment, user: user, sender: sender,
          hasGroupName: owners.count > 1 && !isOwnName)
      }
      return nil
    }
    .sorted { $0.attachment < $1.attachment }
  }

  /// The group's page must not show one member's extension or adjustment to the others.
  private mutating func add(forGroup rows: [ClassGrades.Row], to upload: Upload) throws {
    let own = try rows.compactMap { try pages.page(for: $0, named: "run") }
    guard let first = own.first else { return }
    var feedback = first.feedback
    feedback.student = Student(id: rows.map(\.student.id).joined(separator: ", "))
    if rows.count < upload.file.students.count
      || own.contains(where: {
        $0.feedback.grade.parts != feedback.grade.parts || $0.feedback.remarks != feedback.remarks
      })
    {
      undelivered += rows
      guard
        own.allSatisfy({
          $0.feedback.grade.state == .graded && $0.feedback.grade.stages == feedback.grade.stages
        })
      else { return }
      feedback.removePersonalParts()
    }
    try add(FeedbackPages.Page(feedback: feedback, diagrams: first.diagrams), to: upload)
    count += rows.count
  }

  private mutating func add(_ page: FeedbackPages.Page, to upload: Upload) throws {
    let (ending, content) = try packed(page, like: upload.file.source)
    try add("feedback_\(upload.user)_\(upload.attachment)_pages\(ending)", content)
  }

  private func packed(_ page: FeedbackPages.Page, like source: String) throws -> (
    ending: String, content: Data
  ) {
    let files = try contents(of: page)
    let name = source.lowercased()
    guard name.hasSuffix("gz") || name.hasSuffix(".tar") else {
      var inner = ZipWriter()
      for (file, content) in files { try inner.add(file, content) }
      return (".zip", inner.finished())
    }
    var tar = TarWriter()
    for (file, content) in files { tar.add("feedback-\(pages.item.name)/\(file)", content) }
    return name.hasSuffix(".tar")
      ? (".tar", Data(tar.finished())) : (".tar.gz", Zlib.compress(tar.finished(), as: .gzip))
  }
}
