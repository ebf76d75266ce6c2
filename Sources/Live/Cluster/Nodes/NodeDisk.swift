import Foundation
import LabKit
import Platform

/// What a node has persisted: a journal of changes, which may end anywhere when the machine stops.
///
/// A value is on the disk for certain after `sync`. A record that was not written to its end is left out when the journal is
/// read again.
package struct NodeDisk: ~Copyable {
  /// A journal is written anew when it is that many times as long as what is in it, and not small.
  private static let (longestRatio, smallBytes) = (4, 1 << 20)

  private var journal: JournalFile
  private var values: [String: [UInt8]]
  /// Whether something that was set may be lost with the machine.
  package private(set) var isDirty = false

  /// Opens the journal, and reads what is there.
  package init(file: URL) throws(DiskTrouble) {
    var values: [String: [UInt8]] = [:]
    journal = try JournalFile(file) { Self.read($0, into: &values) }
    self.values = values
  }

  /// Every key with its value, by name.
  package var entries: [(key: String, value: [UInt8])] {
    values.sorted { $0.key < $1.key }.map { ($0.key, $0.value) }
  }

  /// Replaces the value under a key. It is written, and may be lost with the machine until `sync` has returned.
  package mutating func set(_ value: [UInt8], under key: String) throws(DiskTrouble) {
    values[key] = value
    try journal.append(Self.record(key, value))
    isDirty = true
    if journal.size > Self.smallBytes, journal.size > Self.longestRatio * contentBytes { try rewrite() }
  }

  /// Returns when everything that was set is on the disk.
  package mutating func sync() throws(DiskTrouble) {
    guard isDirty else { return }
    try journal.sync()
    isDirty = false
  }

  private var contentBytes: Int { values.reduce(0) { $0 + $1.key.utf8.count + $1.value.count } }

  /// Puts a journal that holds each value once in the place of this one, in one step.
  private mutating func rewrite() throws(DiskTrouble) {
    try journal.replace(with: entries.flatMap { Self.record($0.key, $0.value) })
    isDirty = false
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
