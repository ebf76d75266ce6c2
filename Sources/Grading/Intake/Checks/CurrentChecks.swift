import Curriculum
import GradePolicy
import GradebookDatabase
import Runner
import SharedRecords

/// Today's checks. It decides whether a result is current or outdated.
package struct CurrentChecks: Sendable {
  private let weeks: [String: (suite: Suite, version: ChecksVersion)]
  private let knowsPrivateScenarios: Bool

  /// - Parameters:
  ///   - scenarios: Nil if their file has a mistake. It is then not known whether they have changed.
  ///   - program: The path of the `lab` that grades.
  package init(of suites: [Suite], adding scenarios: PrivateScenarios?, program: String) throws {
    let build = try ChecksVersion.build(ofProgram: program)
    knowsPrivateScenarios = scenarios != nil
    weeks = suites.map { scenarios?.added(to: $0) ?? $0 }.reduce(into: [:]) { weeks, suite in
      weeks[suite.week] = (suite, ChecksVersion(of: suite.stages, in: suite, build: build))
    }
  }

  /// The version of each week's checks.
  package var versions: [String: ChecksVersion] { weeks.mapValues(\.version) }

  /// Fills in which results of some files are outdated.
  package func mark(_ works: [ClassRecords.Work], in records: inout ClassRecords) {
    // A class has many results of few versions.
    var known: [[String]: [String: ClassRecords.OutdatedCause]] = [:]
    for work in works {
      records.results[work] = records.results[work]?.map { result in
        // No check has seen a file that could not be read.
        guard result.outcome != AttemptEnd.refused else { return result }
        let key = [work.week, result.suiteVersion] + (result.onlyStages ?? [])
        var result = result
        result.outdatedStages = known[key] ?? outdatedStages(of: result, in: work.week)
        known[key] = result.outdatedStages
        return result
      }
    }
  }

  /// The stages in which a result is outdated, each with the cause. It is current in all others.
  private func outdatedStages(of result: ClassRecords.Result, in week: String)
    -> [String: ClassRecords.OutdatedCause]
  {
    guard let (suite, today) = weeks[week] else { return [:] }
    let recorded = ChecksVersion(stored: result.suiteVersion)
    let stages = suite.stages.filter { result.has(stage: $0.id) }
    let hasOtherExercise =
      recorded.exercise != today.exercise || (recorded.fixedFiles ?? today.fixedFiles) != today.fixedFiles
    let isExerciseEdited = hasOtherExercise && suite.exercise?.isInstalled == false
    // A merge may have kept only some stages of a whole week's attempt.
    let privateDigests = [ChecksVersion.digest(ofPrivateScenariosIn: stages), today.privateScenarios]
    let hasOtherScenarios = knowsPrivateScenarios && !privateDigests.contains(recorded.privateScenarios)
    return stages.reduce(into: [:]) { causes, stage in
      let hadPrivateScenario = result.stages.contains { $0.id == stage.id && $0.publicPoints != nil }
      let usesPrivateScenarios = hadPrivateScenario || stage.scenarios.contains(where: \.isPrivate)
      if isExerciseEdited || (hasOtherScenarios && usesPrivateScenarios) {
        causes[stage.id] = .checks
      } else if hasOtherExercise || recorded.build != today.build {
        causes[stage.id] = .lab
      }
    }
  }
}
