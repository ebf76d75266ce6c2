import Glibc

/// A system call failed.
package struct SystemError: Error, Sendable, CustomStringConvertible {
  /// The system's own message, such as "Permission denied".
  package let description: String

  /// The error of the call that failed last on this thread.
  package static var last: SystemError { SystemError(description: String(cString: strerror(errno))) }
}
