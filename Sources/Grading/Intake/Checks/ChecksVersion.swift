import CourseFolder
import Curriculum
import LabKit
import Languages
import Platform
import Runner

/// Names everything that decides a verdict, apart from the submission and the seeds.
package struct ChecksVersion: Sendable, Equatable {
  private static let libraries = Result { try CheckProgram.librariesDigest() }

  /// The build of `lab`.
  let build: String
  /// The digest of an exercise's checks.
  let exercise: String?
  /// The digest of its fixed files. Version 0.5.0 did not record it.
  let fixedFiles: String?
  /// The digest of the scenarios from the file of private scenarios.
  let privateScenarios: String?

  /// The version of some stages of a suite.
  init(of stages: [Stage], in suite: Suite, build: String) {
    self.build = build
    exercise = suite.exercise?.digest
    fixedFiles = suite.exercise?.fixedFilesDigest
    privateScenarios = Self.digest(ofPrivateScenariosIn: stages)
  }

  /// Reads the form that is stored with an attempt.
  init(stored: String) {
    let parts = stored.split(separator: "+")
    func value(after label: String) -> String? {
      parts.first { $0.hasPrefix(label) }.map { String($0.dropFirst(label.count)) }
    }
    build = String(parts.first ?? "")
    exercise = value(after: "exercise-")
    fixedFiles = value(after: "files-")
    privateScenarios = value(after: "private-")
  }

  /// The form that is stored with an attempt.
  package var stored: String { build + classPart }

  /// The part that comes from the class's files.
  package var classPart: String {
    [("exercise", exercise), ("files", fixedFiles), ("private", privateScenarios)].compactMap {
      label, value in
      value.map { "+\(label)-\($0)" }
    }.joined()
  }

  /// Names the build of a `lab` executable, with the libraries that it runs.
  static func build(ofProgram path: String) throws -> String {
    let digest = try Mixing.combine(ProgramIdentity.of(programAt: path), libraries.get())
    return "\(CourseVersion.lab)-\(String(digest, radix: 16))"
  }

  static func digest(ofPrivateScenariosIn stages: [Stage]) -> String? {
    let scenarios = stages.flatMap(\.scenarios).compactMap { scenario in
      scenario.variation.map { "\(scenario.id) \(scenario.points) \($0.fingerprint)" }
    }
    return scenarios.isEmpty ? nil : String(stableHash(scenarios.joined(separator: "\n")), radix: 16)
  }
}
