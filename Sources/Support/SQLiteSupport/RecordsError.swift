import GRDB
import Localization

/// Why the records cannot be used. Nothing was changed in any of these cases.
public enum RecordsError: Error, Sendable, Equatable, TextConvertible {
  case damaged(file: String)
  case readOnly(file: String)
  case newer(file: String)
  case busy(file: String)
  case full(file: String)
  case unreachable(file: String, reason: String)

  /// What is wrong, and what to do.
  public var text: Text {
    switch self {
    case .damaged(let file):
      """
      the records in \(file) are damaged and were left unchanged. Move the file elsewhere to start new \
      records.
      """
    case .readOnly(let file):
      "the records in \(file) cannot be written. Make the file and its folder writable by your user."
    case .newer(let file):
      "the records in \(file) were created by a newer lab and were left unchanged. Install the newer lab."
    case .busy(let file):
      "the records in \(file) are locked by another program. Close that program, or try again."
    case .full(let file):
      "there is not enough disk space to write the records in \(file). Nothing is lost. Free some space, and try again."
    case .unreachable(let file, let reason):
      "the records in \(file) cannot be opened: \(reason)"
    }
  }

  package init(_ error: DatabaseError, file: String) {
    switch error.resultCode {
    case .SQLITE_CORRUPT, .SQLITE_NOTADB: self = .damaged(file: file)
    case .SQLITE_READONLY, .SQLITE_PERM: self = .readOnly(file: file)
    case .SQLITE_BUSY, .SQLITE_LOCKED: self = .busy(file: file)
    case _ where error.isOfFullDisk(at: file): self = .full(file: file)
    default: self = .unreachable(file: file, reason: error.message ?? "\(error.resultCode)")
    }
  }
}
