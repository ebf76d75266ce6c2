import Foundation
import Glibc
import LinuxCalls

/// Where a program's standard output goes.
public enum PrintDestination: Sendable {
  /// Into the pipe that also takes its standard error.
  case withErrors
  /// To `/dev/null`.
  case nowhere
  /// Into a file in memory, which the program empties after each handler.
  case captured
}

/// The file behind a program's standard output. It is separate from standard error, so a print cannot pass for a crash report.
final class PrintCapture {
  private static let maxBytes: Int = 4_096

  let descriptor: Int32

  /// Nil if the output needs no file of its own.
  init?(_ destination: PrintDestination) throws {
    switch destination {
    case .withErrors: return nil
    case .nowhere: descriptor = open("/dev/null", O_WRONLY | O_CLOEXEC)
    case .captured: descriptor = lab_shared_memory("lab-prints")
    }
    guard descriptor >= 0 else {
      throw LabError("cannot open a file for the program's output: \(String(cString: strerror(errno)))")
    }
  }

  deinit { close(descriptor) }

  /// The start of what is in the file, and whether there is more.
  var contents: (bytes: [UInt8], isTruncated: Bool) {
    var bytes = [UInt8](repeating: 0, count: Self.maxBytes + 1)
    let count = max(0, pread(descriptor, &bytes, bytes.count, 0))
    return (Array(bytes.prefix(min(count, Self.maxBytes))), count > Self.maxBytes)
  }
}
