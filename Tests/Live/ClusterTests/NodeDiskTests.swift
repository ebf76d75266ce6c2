import Cluster
import Foundation
import Platform
import Testing

@Suite("A live node's disk")
struct NodeDiskTests {
  private let file = FileManager.default.temporaryDirectory.appendingPathComponent("disk-\(UUID())")

  private func content(of file: URL) throws -> [String: [UInt8]] {
    let disk = try NodeDisk(file: file)
    return Dictionary(uniqueKeysWithValues: disk.entries.map { ($0.key, $0.value) })
  }

  @Test("wherever the journal ends, a prefix of the changes is found again, and new ones after it")
  func anyEnd() throws {
    defer { try? FileManager.default.removeItem(at: file) }
    var states: [[String: [UInt8]]] = [[:]]
    var ends = [0]
    do {
      var disk = try NodeDisk(file: file)
      for number in 1...6 {
        let (key, value) = ("k\(number % 3)", Array(repeating: UInt8(number), count: number * 7))
        try disk.set(value, under: key)
        try disk.sync()
        var next = states[number - 1]
        next[key] = value
        states.append(next)
        ends.append(try Data(contentsOf: file).count)
      }
    }
    let journal = try Data(contentsOf: file)
    for length in 0...journal.count {
      try journal.prefix(length).write(to: file)
      let whole = try #require(ends.lastIndex { $0 <= length })
      #expect(try content(of: file) == states[whole])
      do {
        var disk = try NodeDisk(file: file)
        try disk.set([9], under: "new")
      }
      #expect(try content(of: file) == states[whole].merging(["new": [9]]) { $1 })
    }
  }

  @Test("a damaged byte ends the journal before it")
  func damage() throws {
    defer { try? FileManager.default.removeItem(at: file) }
    do {
      var disk = try NodeDisk(file: file)
      try disk.set([1], under: "a")
      try disk.set([2], under: "b")
    }
    var journal = try Data(contentsOf: file)
    journal[journal.count - 1] ^= 1
    try journal.write(to: file)
    #expect(try content(of: file) == ["a": [1]])
  }

  @Test("a journal that grows long is written anew, and holds the same")
  func rewriting() throws {
    defer { try? FileManager.default.removeItem(at: file) }
    do {
      var disk = try NodeDisk(file: file)
      for number in 0..<300 {
        try disk.set(Array(repeating: UInt8(number % 251), count: 10_000), under: "log")
      }
      try disk.set([7], under: "term")
    }
    #expect(try Data(contentsOf: file).count < 1_200_000)
    #expect(try content(of: file) == ["log": Array(repeating: UInt8(299 % 251), count: 10_000), "term": [7]])
  }

  @Test("a disk that cannot be written says which, and why")
  func unwritable() {
    let missing = file.appendingPathComponent("n1.journal")
    #expect {
      _ = try NodeDisk(file: missing)
    } throws: {
      "\($0)".contains(missing.path) && "\($0)".contains("No such file or directory")
    }
  }
}
