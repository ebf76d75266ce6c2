import Curriculum
import Foundation
import Localization
import TerminalOutput

/// Compares the participant's exercises with those that the server grades with.
extension Membership {
  private static let exercisesFile: String = "exercises.json"

  func save(exerciseDigests digests: [String: String]) throws {
    if digests != exerciseDigests { try save(JSONEncoder().encode(digests), as: Self.exercisesFile) }
  }

  private var exerciseDigests: [String: String] {
    (try? JSONDecoder().decode([String: String].self, from: Data(contentsOf: file(Self.exercisesFile))))
      ?? [:]
  }

  /// A warning for each assigned exercise that is missing or out of date, as of the last contact with the server.
  ///
  /// - Parameter name: The only exercise to look at.
  package func exerciseWarnings(among suites: [Suite], about name: String? = nil) -> [Text] {
    let assigned = exerciseDigests.filter { name == nil || $0.key == name }
    return assigned.sorted { $0.key < $1.key }.compactMap { name, digest in
      guard let own = suites.first(where: { $0.week == name })?.exercise else {
        return "You lack the exercise \(Screen.harmless(name)). Install your instructor's newest lab."
      }
      return own.publicDigest == digest
        ? nil : "Your copy of \(name) is out of date. Install your instructor's newest lab."
    }
  }
}
