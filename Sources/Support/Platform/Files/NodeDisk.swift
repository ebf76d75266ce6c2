import Foundation
import Glibc
import LabKit

/// What a node has persisted: a journal of changes, which may end anywhere when the machine stops.
///
/// A value is on the disk for certain after `sync`. A record that was not written to its end is left out when the journal is
/// read again.
package struct NodeDisk: ~Copyable {
  /// A journal is written anew when it is that many times as long as what is in it, and not small.
  private static let (longestRatio, smallBytes) = (4, 1 << 20)

  private let file: String
  private var descriptor: Int32
  private var values: [String: [UInt8]] = [:]
  private var journalBytes = 0
  /// Whether something that was set may be lost with the machine.
  package private(set) var isDirty = false

  /// Opens the journal, and reads what is there.
  package init(file: URL) throws(DiskTrouble) {
    self.file = file.path
    descriptor = open(file.path, O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
    guard descriptor >= 0 else { throw DiskTrouble("open", file.path) }
    guard let content = try? Data(contentsOf: file) else { throw DiskTrouble("read", file.path) }
    journalBytes = Self.read([UInt8](content), into: &values)
    // What a crash has left unfinished must not stand before what comes now.
    guard ftruncate(descriptor, journalBytes) == 0, lseek(descriptor, 0, SEEK_END) >= 0 else {
      throw DiskTrouble("write", file.path)
    }
  }

  deinit { close(descriptor) }

  /// Every key with its value, by name.
  package var entries: [(key: String, value: [UInt8])] {
    values.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  /// Replaces the value under a key. It is written, and may be lost with the machine until `sync` has returned.
  package mutating func set(_ value: [UInt8], under key: String) throws(DiskTrouble) {
    values[key] = value
    try write(Self.record(key, value), to: descriptor)
    isDirty = true
    if journalBytes > Self.smallBytes, journalBytes > Self.longestRatio * contentBytes { try rewrite() }
  }

  /// Returns when everything that was set is on the disk.
  package mutating func sync() throws(DiskTrouble) {
    guard isDirty else { return }
    guard fdatasync(descriptor) == 0 else { throw DiskTrouble("write", file) }
    isDirty = false
  }

  private var contentBytes: Int { values.reduce(0) { $0 + $1.key.utf8.count + $1.value.count } }

  /// Puts a journal that holds each value once in the place of this one, in one step.
  private mutating func rewrite() throws(DiskTrouble) {
    let next = open(file + ".new", O_RDWR | O_CREAT | O_TRUNC | O_CLOEXEC, 0o600)
    guard next >= 0 else { throw DiskTrouble("write", file + ".new") }
    journalBytes = 0
    do throws(DiskTrouble) {
      for (key, value) in entries { try write(Self.record(key, value), to: next) }
      guard fdatasync(next) == 0, rename(file + ".new", file) == 0 else { throw DiskTrouble("write", file) }
    } catch {
      close(next)
      throw error
    }
    close(descriptor)
    descriptor = next
    isDirty = false
    // The new name, too, must outlive the machine.
    let folder = open(file.parentPath, O_RDONLY | O_CLOEXEC)
    guard folder >= 0 else { return }
    fsync(folder)
    close(folder)
  }

  private mutating func write(_ record: [UInt8], to descriptor: Int32) throws(DiskTrouble) {
    var written = 0
    while written < record.count {
      let count = record.withUnsafeBytes {
        Glibc.write(descriptor, $0.baseAddress! + written, $0.count - written)
      }
      guard count > 0 || errno == EINTR else { throw DiskTrouble("write", file) }
      written += max(0, count)
    }
    journalBytes += record.count
  }

  // MARK: Records

  /// Length, digest, key and value.
  private static func record(_ key: String, _ value: [UInt8]) -> [UInt8] {
    var content = WireWriter()
    content.text(key)
    content.raw(value)
    var record = WireWriter()
    record.raw(content.bytes)
    record.unsigned(stableHash(content.bytes))
    return record.bytes
  }

  /// Returns how many bytes of the journal are whole records.
  private static func read(_ journal: [UInt8], into values: inout [String: [UInt8]]) -> Int {
    var reader = WireReader(journal)
    while !reader.isAtEnd {
      let start = reader.offset
      guard let content = try? reader.raw(), (try? reader.unsigned()) == stableHash(content) else {
        return start
      }
      var record = WireReader(content)
      guard let key = try? record.text(), let value = try? record.raw() else { return start }
      values[key] = Array(value)
    }
    return reader.offset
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
