import Foundation
import Glibc
import LinuxCalls

/// An open file, folder or pipe, for reading what is not trusted. The code that opened it closes it.
package struct OpenFile {
  package let descriptor: Int32

  /// A link is refused, and a named pipe does not block.
  private static let flags = O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC

  package init(_ descriptor: Int32) { self.descriptor = descriptor }

  /// Opens a path for reading, unless it is a link.
  package init(atPath path: String) throws(SystemError) {
    descriptor = try Self.checked(Glibc.open(path, Self.flags))
  }

  /// Creates a file that exists only in memory.
  package init(content: Data) throws(SystemError) {
    descriptor = try Self.checked(lab_shared_memory("file"))
    do {
      try FileHandle(fileDescriptor: descriptor, closeOnDealloc: false).write(contentsOf: content)
      try seek(to: 0)
    } catch {
      close()
      throw SystemError(description: "\(error)")
    }
  }

  package func close() { Glibc.close(descriptor) }

  package func status() throws(SystemError) -> FileStatus {
    var status = stat()
    _ = try Self.checked(fstat(descriptor, &status))
    return FileStatus(status)
  }

  // MARK: Files and pipes

  /// Reads into a part of `buffer`, and returns how many bytes came: 0 at the end.
  ///
  /// - Parameter offset: Where in the file to read; nil for the current position, which then advances.
  package func read(into buffer: inout [UInt8], _ part: Range<Int>, at offset: Int? = nil) throws(SystemError)
    -> Int
  {
    while true {
      let count = buffer.withUnsafeMutableBytes { bytes in
        let start = bytes.baseAddress.map { $0 + part.lowerBound }
        return offset.map { pread(descriptor, start, part.count, off_t($0)) }
          ?? Glibc.read(descriptor, start, part.count)
      }
      if count >= 0 { return count }
      guard errno == EINTR else { throw .last }
    }
  }

  package func seek(to offset: Int) throws(SystemError) {
    guard lseek(descriptor, off_t(offset), SEEK_SET) == offset else { throw .last }
  }

  /// Waits until a read would not block. Returns false if the time passes first.
  package func isReadable(withinMilliseconds limit: Int32) -> Bool {
    var polled = pollfd(fd: descriptor, events: Int16(POLLIN), revents: 0)
    return poll(&polled, 1, limit) > 0
  }

  // MARK: Folders

  /// The names of a folder's entries, as bytes because they need not be UTF-8.
  package func names() throws(SystemError) -> [[UInt8]] {
    // The copy is closed together with the list.
    guard let list = fdopendir(try Self.checked(fcntl(descriptor, F_DUPFD_CLOEXEC, 0))) else { throw .last }
    defer { closedir(list) }
    rewinddir(list)
    var names: [[UInt8]] = []
    while let entry = readdir(list) {
      let name = withUnsafeBytes(of: &entry.pointee.d_name) { Array($0.prefix { $0 != 0 }) }
      if name != Array(".".utf8) && name != Array("..".utf8) { names.append(name) }
    }
    return names
  }

  package func status(ofEntry name: [UInt8]) throws(SystemError) -> FileStatus {
    var status = stat()
    _ = try Self.checked(
      fstatat(descriptor, name.map(CChar.init(bitPattern:)) + [0], &status, AT_SYMLINK_NOFOLLOW))
    return FileStatus(status)
  }

  /// Opens an entry for reading, unless it is a link.
  package func open(entry name: [UInt8], isFolder: Bool) throws(SystemError) -> OpenFile {
    let flags = Self.flags | (isFolder ? O_DIRECTORY : 0)
    return OpenFile(try Self.checked(openat(descriptor, name.map(CChar.init(bitPattern:)) + [0], flags)))
  }

  private static func checked(_ result: Int32) throws(SystemError) -> Int32 {
    guard result >= 0 else { throw .last }
    return result
  }
}
