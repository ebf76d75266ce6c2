import Foundation
import Platform

/// The arguments of every `lab` process that a test of this run has seen do its work.
package enum CommandLog {
  private static let file: URL = Fixture.root.appendingPathComponent("commands.jsonl")

  /// Adds a command.
  static func append(_ arguments: [String]) throws {
    try FileLock.holding(file.path + ".lock") {
      let earlier = (try? Data(contentsOf: file)) ?? Data()
      try (earlier + JSONEncoder().encode(arguments) + Data("\n".utf8)).write(to: file)
    }
  }

  /// The commands so far.
  package static func all() throws -> [[String]] {
    try Data(contentsOf: file).split(separator: UInt8(ascii: "\n")).map {
      try JSONDecoder().decode([String].self, from: $0)
    }
  }
}
