import Foundation

/// A file or folder cannot be written, for a reason that the user can fix.
public struct NotWritable: Error, Sendable, TextConvertible {
  private let path: String
  private let reason: Text

  /// Creates the error for a path.
  public init(path: String, reason: Text) {
    self.path = path
    self.reason = reason
  }

  /// What is wrong, and what to do.
  public var text: Text {
    "cannot write \(path): \(reason). Make the folder writable for you, or choose another."
  }

  /// Names the file if it cannot be written.
  package static func writing<Value>(_ file: URL, _ body: () throws -> Value) throws(NotWritable) -> Value {
    do { return try body() } catch {
      let reason: Text =
        switch (error as? CocoaError)?.code {
        case .fileWriteNoPermission?, .fileReadNoPermission?: "permission denied"
        case .fileWriteVolumeReadOnly?: "the file system is read-only"
        case .fileWriteOutOfSpace?: "no space is left"
        default: Text(verbatim: error.localizedDescription)
        }
      throw NotWritable(path: file.path, reason: reason)
    }
  }
}
