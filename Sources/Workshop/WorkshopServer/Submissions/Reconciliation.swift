import Decisions
import Foundation
import GradebookDatabase
import Intake
import Localization
import Platform
import TerminalOutput
import WorkshopAPI

/// Compares the server's receipts with the gradebook, because either may have been restored from an older copy.
package struct Reconciliation {
  private let folder: WorkshopFolder
  private let open: OpenGradebook

  /// Prepares the comparison.
  package init(of folder: WorkshopFolder, with open: OpenGradebook) {
    self.folder = folder
    self.open = open
  }

  /// The uploads that the gradebook lacks. Those of a removed student wait for their return.
  package func missingUploads(includingLost: Bool = false) throws -> [Upload] {
    let uploads = try folder.store.uploads(includingLost: includingLost)
    let known = try open.gradebook.receipts()
    let removed = Set(try open.gradebook.removedStudents().map(\.id))
    return uploads.filter { !known.contains($0) && !removed.contains($0.student) }
  }

  /// Restores the receipts and participants that one side lacks, and warns about work that is gone.
  func repair() throws {
    let unknown = try folder.restoreUploadsFromFiles()
    if !unknown.isEmpty {
      Screen.warn(
        "The server has no receipt for \(unknown.sorted().abbreviated(to: 3)). If the gradebook lacks that work, grade those files with --file-times"
      )
    }
    try folder.store.reserveNumbers(through: open.gradebook.receipts().lastNumber)
    try folder.restoreStudents(in: open.gradebook)
    let lost = try missingUploads(includingLost: true).filter { try folder.archive(of: $0) == nil }
    try folder.store.setLost(lost)
    guard !lost.isEmpty else { return }
    let receipts = lost.map { "\($0.receipt.number) (\($0.student))" }.abbreviated()
    Screen.warn(
      "Neither the gradebook nor workshop/uploads has the work of receipt \(receipts). lab status asks the senders to send it again."
    )
  }

  /// Repairs the records, and returns every upload that `lab grade` can read. It warns about the others.
  package func uploadedFiles() throws -> [UploadedFile] {
    try repair()
    let students = Dictionary(try open.gradebook.students().map { ($0.id, $0) }) { $1 }
    var problems: Set<String> = []
    let files = try folder.store.uploads().compactMap { upload -> UploadedFile? in
      do {
        return try students[upload.student].map { try folder.file(of: upload, from: $0, in: open) }
      } catch let error as LabError {
        problems.insert(Text(describing: error).english)
        return nil
      }
    }
    if !problems.isEmpty {
      Screen.warn("Some uploads cannot be read again: \(problems.sorted().abbreviated(to: 3))")
    }
    return files
  }
}

extension RecordedReceipts {
  func contains(_ upload: Upload) -> Bool {
    contains(number: upload.receipt.number, receivedMilliseconds: upload.receipt.receivedMilliseconds)
  }
}
