import Foundation
import GRDB
import SQLiteSupport

/// Why the gradebook cannot do what was asked. Nothing was changed in any of these cases.
public enum GradebookError: Error, Sendable, Equatable, CustomStringConvertible {
  case missing(file: String)
  case damaged(file: String)
  case readOnly(file: String)
  case newer(file: String)
  case busy(file: String)
  case full(file: String)
  case unreachable(file: String, reason: String)
  /// Something was asked for that the records do not allow; the text says what, and what to do.
  case refused(String)

  public var description: String {
    switch self {
    case .missing(let file):
      "there is no gradebook \(file). Change to the folder that contains it, or pass its path with "
        + "--gradebook; lab grade creates one."
    case .damaged(let file):
      "the gradebook \(file) is damaged or is not a gradebook, and was left unchanged. Restore it "
        + "from a backup, or recover its remaining data with: sqlite3 FILE .recover"
    case .readOnly(let file):
      "the gradebook \(file) cannot be written. Make the file and its folder writable by your user."
    case .newer(let file):
      "the gradebook \(file) was created by a newer lab and was left unchanged. Install the newer "
        + "lab."
    case .busy(let file):
      "the gradebook \(file) is locked by another program. Close that program, or try again."
    case .full(let file):
      "there is not enough disk space to write the gradebook \(file). What was recorded before is "
        + "safe; free some space and run the same command again."
    case .unreachable(let file, let reason):
      "the gradebook \(file) cannot be used: \(reason)"
    case .refused(let words): words
    }
  }

  /// Whether what was asked for is at fault, and not the file or the machine.
  public var isOfUse: Bool {
    switch self {
    case .missing, .refused: true
    default: false
    }
  }

  init(_ error: DatabaseError, file: String) {
    switch error.resultCode {
    case .SQLITE_CORRUPT, .SQLITE_NOTADB: self = .damaged(file: file)
    case .SQLITE_READONLY, .SQLITE_PERM: self = .readOnly(file: file)
    case .SQLITE_BUSY, .SQLITE_LOCKED: self = .busy(file: file)
    case _ where error.isOfFullDisk(at: file): self = .full(file: file)
    default: self = .unreachable(file: file, reason: error.message ?? "\(error.resultCode)")
    }
  }

}
