import Foundation
import Glibc

/// Another process that sends back what it is sent: what any exchange over pipes costs at least.
package final class PipeEcho {
  private let process: Subprocess
  private let toChild = Pipe()
  private let fromChild = Pipe()

  package init() throws {
    process = try Subprocess(
      ["/bin/cat"], input: toChild.fileHandleForReading.fileDescriptor,
      output: fromChild.fileHandleForWriting.fileDescriptor)
    try toChild.fileHandleForReading.close()
    try fromChild.fileHandleForWriting.close()
  }

  deinit {
    kill(process.id, SIGKILL)
    process.wait()
  }

  /// Processor time that the other process has used.
  package var processorSeconds: Double { ProcessorTime.seconds(of: process.id) }

  /// Sends and gets back so many bytes, so many times.
  ///
  /// - Throws: A `LabError` if the other process is gone.
  package func exchange(bytes count: Int, times: Int) throws {
    var buffer = [UInt8](repeating: 7, count: max(1, count))
    let (input, output) = (
      toChild.fileHandleForWriting.fileDescriptor, fromChild.fileHandleForReading.fileDescriptor
    )
    for _ in 0..<times {
      guard write(input, buffer, buffer.count) == buffer.count else { throw LabError("the echo is gone") }
      var filled = 0
      while filled < buffer.count {
        let got = buffer.withUnsafeMutableBytes { read(output, $0.baseAddress! + filled, $0.count - filled) }
        guard got > 0 else { throw LabError("the echo is gone") }
        filled += got
      }
    }
  }
}
