import Checkers
import Curriculum
import Foundation
@_spi(Checker) import LabKit
import Languages
import Platform
import Projects

/// What an exercise's checks declare.
struct ExerciseManifest: Codable, Sendable {
  struct Stage: Codable {
    let id: String
    let title: String
    let minutes: Int
    let needs: [String]
    let isBonus: Bool
  }

  struct Check: Codable {
    enum Kind: String, Codable { case script, invariant, goal, budget }

    let id: String
    let kind: Kind
    let title: String
    let sentence: String
  }

  /// What a scenario's checks see besides replies and outputs.
  struct Observed: Codable {
    /// The tags of the declared messages; nil if the checks see no messages.
    let messageTags: [String]?
    let seesReceipts: Bool
    let seesRestarts: Bool
  }

  struct Scenario: Codable {
    let stage: String
    let title: String
    let points: Int
    let isPrivate: Bool
    /// With several roles, the first one's name.
    let program: String
    /// Nil if all of the student's nodes run one program.
    let roles: [ExerciseProgram.Role]?
    let provided: [String]
    /// Its cluster sizes include the provided nodes.
    let plan: ProjectManifest.Scenario
    /// The indices of the checks that apply.
    let checks: [Int]
    let historyModel: String?
    let mergesRetries: Bool
    /// The length of the long outage in some of its seeds; nil if the author has not chosen one.
    let outageSeconds: Int?
    /// True if rounds follow only a script that hands over.
    let skipsRounds: Bool?
    /// Nil for the ordinary network.
    let network: NetworkSettings?
    /// Nil if the checks see only replies and outputs.
    let observed: Observed?

    var exerciseProgram: ExerciseProgram {
      ExerciseProgram(roles: roles ?? [ExerciseProgram.Role(name: program)], provided: provided)
    }

    var id: String { stage + "." + plan.name }
  }

  let title: String
  let stages: [Stage]
  let checks: [Check]
  private(set) var scenarios: [Scenario]
  /// The files in the student's module that stay the course's; nil if there are none.
  let library: [String]?
  /// That of the sources from which it was made.
  private var digest: String?

  /// Reads the folder's manifest as it is, and runs no code. Nil if it is missing or malformed.
  init?(storedIn folder: ExerciseFolder) {
    let path = folder.url.appendingPathComponent(ExerciseFolder.manifestName).path
    guard let stored = try? JSONDecoder().decode(Self.self, from: InputData.contents(ofFile: path)),
      stored.isWellFormed
    else { return nil }
    self = stored
    if !folder.hasPrivateChecks { scenarios.removeAll(where: \.isPrivate) }
  }

  /// Reads the folder's manifest. If that is missing or out of date, it runs the checks' declarations, and stores them.
  init(of folder: ExerciseFolder) throws {
    let file = folder.url.appendingPathComponent(ExerciseFolder.manifestName)
    if let stored = Self(storedIn: folder), stored.isCurrent(in: folder) {
      self = stored
      return
    }
    self = try JSONDecoder().decode(Self.self, from: CheckProcess(folder).manifest)
    if let problem = scenarios.map(\.plan).flatMap(ProjectDefinition.problems).first {
      throw UsageError("\(ExerciseFolder.parentName)/\(folder.name): \(problem)")
    }
    digest = try digest(with: folder)
    // In a read-only folder, every command runs the declarations.
    try? (encoded() + Data("\n".utf8)).write(to: file, options: .atomic)
  }

  /// A manifest may come from a student, so nothing in it may crash `lab` or control the terminal.
  private var isWellFormed: Bool {
    let ids = stages.map(\.id) + scenarios.map(\.id)
    let roles = scenarios.flatMap { $0.roles ?? [] }.map(\.name)
    let titles =
      [title] + stages.map(\.title) + scenarios.map(\.title) + checks.flatMap { [$0.title, $0.sentence] }
    let areStagesValid = stages.allSatisfy { stage in
      (1...6_000).contains(stage.minutes) && scenarios.contains { $0.stage == stage.id && !$0.isPrivate }
    }
    let areScenariosValid = scenarios.allSatisfy {
      (0...1_000_000).contains($0.points) && $0.checks.allSatisfy(checks.indices.contains)
        && ProjectDefinition.problems(in: $0.plan).isEmpty && (0...600).contains($0.outageSeconds ?? 0)
        && $0.network?.isValid != false && $0.roles?.isEmpty != true
        && ($0.roles ?? []).allSatisfy { (1...64).contains($0.count ?? 1) }
    }
    let hasControlCharacter = (ids + roles + titles).contains { $0.utf8.contains { $0 < 0x20 } }
    return !stages.isEmpty && areStagesValid && areScenariosValid && Set(ids).count == ids.count
      && !hasControlCharacter
  }

  /// Throws unless each file of the library is in a starter's module.
  func requireLibrary(in folder: ExerciseFolder) throws(UsageError) {
    for name in library ?? [] {
      let exists = ProgrammingLanguages.all.contains {
        folder.starters[$0.id]?[$0.layout.folder(ofModule: folder.module) + name] != nil
      }
      guard exists else {
        throw UsageError(
          "\(ExerciseFolder.parentName)/\(folder.name)/\(CheckProgram.mainFile): the library has \(name), but there is no such source file beside the contract"
        )
      }
    }
  }

  func isCurrent(in folder: ExerciseFolder) -> Bool { digest == (try? digest(with: folder)) }

  /// It also covers the manifest, so that an edit there is undone instead of changing grades unnoticed.
  private func digest(with folder: ExerciseFolder) throws -> String {
    var declared = self
    declared.digest = folder.digest
    return SHA256.hexadecimal(try declared.encoded())
  }

  private func encoded() throws -> Data { try JSONEncoder(texts: .english).encode(self) }

  func requirement(ofCheck index: Int) -> Requirement {
    let check = checks[index]
    let kind: Violation.Kind =
      switch check.kind {
      case .invariant: .safety
      case .script, .goal: .progress
      case .budget: .budget
      }
    return Requirement(
      check.id, stage: scenarios.first { $0.checks.contains(index) }?.stage, kind: kind,
      title: Text(template: check.title), sentence: Text(template: check.sentence))
  }

  /// What some scenarios require, each once.
  func requirements(of scenarios: [Scenario]) -> [Requirement] {
    let models = Set(scenarios.compactMap(\.historyModel)).sorted().compactMap(HistoryModel.init)
    let hasRetries = scenarios.contains { $0.mergesRetries && $0.historyModel != nil }
    let history = models.map(\.requirement) + (hasRetries ? [.retriesGetTheSameResult] : [])
    // Several programs can share a check.
    var ids: Set<String> = []
    let indices = Set(scenarios.flatMap(\.checks)).sorted().filter { ids.insert(checks[$0].id).inserted }
    return indices.map(requirement) + history + [ExerciseRun.replies, RunChecks.contract]
  }
}
