import Glibc

/// Lets one process at a time do something.
package enum FileLock {
  /// Runs the body while this process alone holds the lock of that name. Where no lock can be made, in a folder that
  /// cannot be written, the body runs without.
  package static func holding<Value>(_ path: String, _ body: () throws -> Value) rethrows -> Value {
    let lock = try? acquire(path)
    defer { lock?.close() }
    return try body()
  }

  /// Waits for the lock of that name. It is held until the result is closed.
  ///
  /// - Parameter waiting: Called if another process holds it.
  package static func acquire(_ path: String, waiting: () -> Void = {}) throws(SystemError) -> OpenFile {
    let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
    guard descriptor >= 0 else { throw .last }
    if flock(descriptor, LOCK_EX | LOCK_NB) != 0 {
      waiting()
      while flock(descriptor, LOCK_EX) != 0 && errno == EINTR {}
    }
    return OpenFile(descriptor)
  }

  /// Takes the lock of that name without waiting; nil if another process holds it.
  package static func acquireIfFree(_ path: String) throws(SystemError) -> OpenFile? {
    let descriptor = open(path, O_RDWR | O_CREAT | O_CLOEXEC, 0o644)
    guard descriptor >= 0 else { throw .last }
    guard flock(descriptor, LOCK_EX | LOCK_NB) != 0 else { return OpenFile(descriptor) }
    close(descriptor)
    return nil
  }
}
