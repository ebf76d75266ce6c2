import Foundation
import Glibc

/// A file that is appended to, synced, and replaced atomically.
package struct JournalFile: ~Copyable {
  private let path: String
  private var descriptor: Int32
  /// Its length in bytes.
  package private(set) var size: Int = 0

  /// Opens or creates the file, and truncates what a crash has left unfinished.
  ///
  /// - Parameter validLength: Reads the content, and returns how many of its bytes to keep.
  package init(_ file: URL, validLength: ([UInt8]) -> Int) throws(DiskTrouble) {
    path = file.path
    descriptor = open(file.path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw DiskTrouble("open", file.path) }
    guard let content = try? Data(contentsOf: file) else { throw DiskTrouble("read", file.path) }
    size = validLength([UInt8](content))
    guard ftruncate(descriptor, size) == 0, lseek(descriptor, 0, SEEK_END) >= 0 else {
      throw DiskTrouble("write", file.path)
    }
  }

  deinit { close(descriptor) }

  /// Writes bytes at the end. They are durable only after `sync`.
  package mutating func append(_ bytes: [UInt8]) throws(DiskTrouble) {
    try write(bytes, to: descriptor)
    size += bytes.count
  }

  /// Returns when the content is durable.
  package func sync() throws(DiskTrouble) {
    guard fdatasync(descriptor) == 0 else { throw DiskTrouble("write", path) }
  }

  /// Replaces the content atomically and durably.
  package mutating func replace(with bytes: [UInt8]) throws(DiskTrouble) {
    let next = open(path + ".new", O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
    guard next >= 0 else { throw DiskTrouble("write", path + ".new") }
    do throws(DiskTrouble) {
      try write(bytes, to: next)
      guard fdatasync(next) == 0, rename(path + ".new", path) == 0 else { throw DiskTrouble("write", path) }
    } catch {
      close(next)
      throw error
    }
    close(descriptor)
    descriptor = next
    size = bytes.count
    // The rename must be durable too.
    let folder = open(path.parentPath, O_RDONLY | O_CLOEXEC)
    guard folder >= 0 else { return }
    fsync(folder)
    close(folder)
  }

  private func write(_ bytes: [UInt8], to descriptor: Int32) throws(DiskTrouble) {
    var written = 0
    while written < bytes.count {
      let count = bytes[written...].withUnsafeBytes { Glibc.write(descriptor, $0.baseAddress, $0.count) }
      guard count > 0 || errno == EINTR else { throw DiskTrouble("write", path) }
      written += max(0, count)
    }
  }
}

/// A node's disk failed: the node stops at that effect.
package struct DiskTrouble: Error, Sendable, CustomStringConvertible {
  package let description: String

  /// Says what the system said last.
  package init(_ action: String, _ path: String) {
    description = "its disk failed: cannot \(action) \(path): \(String(cString: strerror(errno)))"
  }
}
