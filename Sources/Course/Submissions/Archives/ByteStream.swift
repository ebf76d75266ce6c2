import Foundation
import Platform

/// Bytes that come one piece after the other.
protocol ByteStream: AnyObject {
  /// Reads the next bytes into a part of `buffer`, at most as many as it has room for. None at the end.
  func read(into buffer: inout [UInt8], _ part: Range<Int>) throws(SubmissionRefusal) -> Int
}

extension ByteStream {
  /// Reads so many bytes into the beginning of `buffer`, fewer at the end, and returns how many there were.
  func fill(_ buffer: inout [UInt8], count wanted: Int) throws(SubmissionRefusal) -> Int {
    var filled = 0
    while filled < wanted {
      let count = try read(into: &buffer, filled..<wanted)
      if count == 0 { break }
      filled += count
    }
    return filled
  }
}

/// A file or pipe, read from its beginning to its end.
final class FileStream: ByteStream {
  let file: OpenFile

  /// - Parameter file: Stays the caller's to close.
  init(_ file: OpenFile) { self.file = file }

  func read(into buffer: inout [UInt8], _ part: Range<Int>) throws(SubmissionRefusal) -> Int {
    try SubmissionRefusal.reading { try file.read(into: &buffer, part) }
  }
}
