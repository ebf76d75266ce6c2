import Decisions
import Foundation
import GradebookDatabase
import Intake
import Platform
import Settings
import Submissions
import WorkshopAPI

/// The files in `workshop/uploads/`, which the intake and the instructor read.
extension WorkshopFolder {
  /// A hidden file beside each archive, for a database that was restored from an older copy.
  private struct ReceiptCopy: Codable {
    let receipt: Receipt
    let sender: Student
    let stage: String?

    static func file(beside archive: URL) -> URL {
      archive.deletingLastPathComponent().appendingPathComponent(".\(archive.lastPathComponent).json")
    }
  }

  /// An upload as the intake takes it. Its file is written if it is missing or was changed.
  func file(of upload: Upload, from sender: Student, in open: OpenGradebook) throws -> UploadedFile {
    let item = try open.requiredWork(of: upload)
    return UploadedFile(
      path: try intactFile(of: upload) ?? write(upload, from: sender), number: upload.receipt.number,
      receivedMilliseconds: upload.receipt.receivedMilliseconds, sender: sender.id, item: item)
  }

  /// What was sent; nil if neither the database nor a file has it.
  func archive(of upload: Upload) throws -> Data? {
    try store.archive(of: upload) ?? intactFile(of: upload).flatMap(FileManager.default.contents)
  }

  /// Adds the files that the database lacks to it, and returns the paths of those whose receipt is not known.
  func restoreUploadsFromFiles() throws -> [String] {
    let known = Set(try store.uploads(includingLost: true).map(\.receipt.number))
    var unknown: [String] = []
    for path in Self.entries(of: path + "/uploads").flatMap(Self.entries).flatMap(Self.entries) {
      let file = URL(fileURLWithPath: path)
      guard
        let number = file.lastPathComponent.wholeMatch(of: /receipt-(\d{1,9})\.tar\.gz/).flatMap({
          Int64($0.1)
        }), !known.contains(number)
      else { continue }
      guard
        let copy = try? JSONDecoder().decode(
          ReceiptCopy.self, from: Data(contentsOf: ReceiptCopy.file(beside: file))),
        let archive = try? Data(contentsOf: file), SHA256.hexadecimal(archive) == copy.receipt.sha256
      else {
        try store.reserveNumbers(through: number)
        unknown.append(path)
        continue
      }
      // The database may be from before the sender's id was corrected.
      let participants = try participantsByStudent()
      let id =
        [copy.sender.id, copy.sender.otherIDs[.former]].compactMap(\.self).first(
          where: participants.keys.contains) ?? copy.sender.id
      if participants[id] == nil {
        try store.add(students: [id], areGuests: id.hasPrefix(Student.guestPrefix))
        try store.save(rosterEntries: [id: copy.sender.rosterEntry()])
      }
      try store.restore(archive, receipt: copy.receipt, from: id, stage: copy.stage)
    }
    return unknown
  }

  private func folder(of upload: Upload) -> String {
    "\(path)/uploads/\(upload.receipt.work)/\(upload.student.asFileName)"
  }

  private func intactFile(of upload: Upload) -> String? {
    func file(in folder: String) -> String? {
      let path = folder + "/" + upload.fileName
      guard FileManager.default.fileExists(atPath: path),
        let content = FileManager.default.contents(atPath: path)
      else { return nil }
      return SHA256.hexadecimal(content) == upload.receipt.sha256 ? path : nil
    }
    if let path = file(in: folder(of: upload)) { return path }
    let wasRecorded = upload.recorded != nil || !upload.digests.isEmpty
    // A file stays in its folder when its sender's id is corrected.
    return wasRecorded ? Self.entries(of: folder(of: upload).parentPath).lazy.compactMap(file).first : nil
  }

  private func write(_ upload: Upload, from sender: Student) throws -> String {
    let path = folder(of: upload) + "/" + upload.fileName
    guard let archive = try store.archive(of: upload) else {
      throw LabError("\(path) is missing or was changed.")
    }
    let file = URL(fileURLWithPath: path)
    try NotWritable.writing(file) {
      try FileSystem.makePrivateFolderWithParents(path.parentPath)
      try JSONEncoder().encode(ReceiptCopy(receipt: upload.receipt, sender: sender, stage: upload.stage))
        .writePrivately(to: ReceiptCopy.file(beside: file))
      try archive.writePrivately(to: file)
      try FileManager.default.setAttributes([.modificationDate: upload.receipt.received], ofItemAtPath: path)
    }
    return path
  }

  private static func entries(of folder: String) -> [String] {
    ((try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []).map { folder + "/" + $0 }
  }
}

extension Upload {
  /// The name of its file, which is also its source in the gradebook.
  var fileName: String { "receipt-\(receipt.number).tar.gz" }
}
