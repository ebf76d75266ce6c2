#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// Writes what a test does with its world into the file that `LAB_RECORDING` names, so that `lab` can repeat the run.
///
/// The file has the configuration and then tagged entries. It is not buffered, because a handler may end the process.
final class WorldRecorder {
  private static let path: String? = getenv("LAB_RECORDING").map { String(cString: $0) }

  private let descriptor: Int32

  /// Nil unless a recording is wanted. It replaces that of an earlier world.
  init?(_ configuration: WorldConfiguration) {
    guard let path = Self.path else { return nil }
    unlink(path)
    descriptor = open(path, O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0o600)
    append(configuration.write)
  }

  deinit { close(descriptor) }

  func record(_ command: WorldCommand) {
    append { entry in
      entry.byte(1)
      command.write(to: &entry)
    }
  }

  func recordAdvance(until time: Int, stopsOnReply: Bool) {
    append { entry in
      entry.byte(stopsOnReply ? 3 : 2)
      entry.integer(time)
    }
  }

  /// Records the end of an advance, with the number of handlers so far.
  func recordEnd(calls: Int) {
    append { entry in
      entry.byte(4)
      entry.integer(calls)
    }
  }

  private func append(_ fill: (inout WireWriter) -> Void) {
    var entry = WireWriter()
    fill(&entry)
    // If this fails, lab only has no run to show.
    _ = entry.bytes.withUnsafeBytes { write(descriptor, $0.baseAddress, $0.count) }
  }
}
