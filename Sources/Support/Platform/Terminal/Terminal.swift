import Foundation
import Glibc
import LinuxCalls

/// The standard streams, by their descriptors.
package enum Terminal {
  package static func isTerminal(_ stream: Int32) -> Bool { isatty(stream) == 1 }

  /// The width of the terminal behind a stream; nil if it is not a terminal.
  package static func columns(of stream: Int32) -> Int? {
    var size = winsize()
    guard ioctl(stream, UInt(TIOCGWINSZ), &size) == 0, size.ws_col > 0 else { return nil }
    return Int(size.ws_col)
  }

  /// The columns that a character takes. One that cannot be printed is shown as a symbol of one column.
  package static func columns(of character: Character) -> Int {
    guard let scalar = character.unicodeScalars.first, !scalar.isASCII else { return 1 }
    return abs(Int(lab_columns(scalar.value)))
  }

  /// Writes all of the text, without buffering.
  package static func write(_ text: String, to stream: Int32) throws(SystemError) {
    var bytes = Array(text.utf8)[...]
    while !bytes.isEmpty {
      let count = bytes.withUnsafeBytes { Glibc.write(stream, $0.baseAddress, $0.count) }
      if count > 0 {
        bytes = bytes.dropFirst(count)
      } else if errno == EAGAIN {
        usleep(1_000)
      } else if errno != EINTR {
        throw .last
      }
    }
  }

  /// Shows text in the user's pager. Returns false if none could be started.
  package static func page(_ text: String) -> Bool {
    let pager = ProcessInfo.processInfo.environment["PAGER"].flatMap { $0.isEmpty ? nil : $0 } ?? "less"
    setenv("LESS", "FRX", 0)
    // A pager may end before the text does.
    signal(SIGPIPE, SIG_IGN)
    guard
      let pipe = popen(
        "command -v \(pager.prefix { $0 != " " }) >/dev/null 2>&1 && exec \(pager) || exec cat", "w")
    else { return false }
    fputs(text, pipe)
    pclose(pipe)
    return true
  }
}
