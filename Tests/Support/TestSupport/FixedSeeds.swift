import Curriculum
import Foundation
import GradebookDatabase
import Runner
import Weeks

/// What the tests use where `lab` would choose at random, so that every run checks the same.
package enum FixedSeeds {
  private static let seededCommands: Set<String> = ["test", "verify", "chaos", "rerun"]

  /// The arguments of `lab`, with a seed if the command takes one and they have none.
  static func added(to arguments: [String]) -> [String] {
    guard let command = arguments.first, seededCommands.contains(command) else { return arguments }
    let hasSeed = arguments.contains { $0 == "--seed" || $0.hasPrefix("--seed=") }
    return hasSeed ? arguments : [command, "--seed", "1"] + arguments.dropFirst()
  }

  /// The same for `lab test` in a shell line.
  static func added(to line: String) -> String {
    line.contains("--seed ") ? line : line.replacing(/\blab test\b/, with: "lab test --seed 1")
  }

  /// Gives a folder's gradebook the same key for every run of the tests. Call it before `lab grade` or `lab serve`.
  package static func installKeys(in folder: URL, exercises: [String] = []) throws {
    let gradebook = try Gradebook(file: folder.appendingPathComponent("gradebook.sqlite").path)
    let secret = Data(0..<32).base64EncodedString()
    for week in Suites.all.map(\.week) + exercises {
      let json = try JSONEncoder().encode(["id": "fixed-" + week, "week": week, "secret": secret])
      try gradebook.adopt(JSONDecoder().decode(SeedKey.self, from: json))
    }
  }
}

extension SecretKey {
  /// The key for tests that grade without a gradebook.
  package static let fixed = SecretKey(bytes: Array(0..<16))!
}
