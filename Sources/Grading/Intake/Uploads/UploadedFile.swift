import Foundation
import Settings

/// A file that `lab serve` gave a receipt for. It differs from a download only in where its sender and time come from.
package struct UploadedFile: Sendable {
  /// Where the server keeps it.
  package let path: String
  /// The receipt's number.
  package let number: Int64
  /// The receipt's time.
  package let receivedMilliseconds: Int
  /// The sender's id.
  package let sender: String
  /// The week or assignment that it was sent for.
  package let item: GradeItem

  /// Describes a file that exists.
  package init(path: String, number: Int64, receivedMilliseconds: Int, sender: String, item: GradeItem) {
    self.path = path
    self.number = number
    self.receivedMilliseconds = receivedMilliseconds
    self.sender = sender
    self.item = item
  }

  /// Half a millisecond keeps the time from being rounded down to the one before.
  var received: Date { Date(timeIntervalSince1970: (Double(receivedMilliseconds) + 0.5) / 1_000) }
}
