import Foundation
import GradePolicy
import GradebookDatabase
import Platform
import Settings
import SharedRecords

/// What grading systems expect of a program that grades one submission.
extension StudentFeedback {
  /// Gradescope's `results.json`. Its score is the whole grade, lateness and changes by hand included.
  public func gradescope() throws -> Data {
    let result = GradescopeResult(
      score: Double(grade.hundredths ?? 0) / 100, output: outputText, output_format: "md",
      visibility: "visible", stdout_visibility: "hidden", tests: gradescopeTests,
      extra_data: GradescopeResult.Evidence(
        digest: grade.submission?.digest, attempt: grade.result?.identity, week: item.scope.week))
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    return try encoder.encode(result)
  }

  private var outputText: String {
    var lines = [Self.plain(summary.english)]
    lines += problems.map {
      "\($0.title.english):\n\n"
        + $0.message.english.split(separator: "\n").map { "    \($0)" }.joined(separator: "\n")
    }
    lines += grade.parts.filter { $0.kind != .stage && $0.kind != .bonus }.map {
      "\(Decimals.text(hundredths: $0.hundredths)): \(Self.plain($0.words.english))"
    }
    lines += remarks.map { Self.plain($0.english) }
    if grade.result?.isSandboxed == false { lines.append("Graded without a sandbox.") }
    return lines.joined(separator: "\n\n")
  }

  private var gradescopeTests: [GradescopeResult.Test] {
    grade.stages.flatMap { stage -> [GradescopeResult.Test] in
      guard let scenarios = scenarios[stage.id], !scenarios.isEmpty else {
        return [
          GradescopeResult.Test(
            name: "\(stage.id) \(stage.title.english)", number: stage.id,
            score: Double(stage.hundredths) / 100,
            max_score: Double(stage.worth.points),
            status: stage.hundredths == 100 * stage.worth.points ? "passed" : "failed", output: "")
        ]
      }
      return scenarios.map {
        GradescopeResult.Test(
          name: "\($0.id) \($0.title.english)", number: $0.id, score: Double($0.hundredths) / 100,
          max_score: Double($0.maxHundredths) / 100, status: $0.isPassed ? "passed" : "failed",
          output: $0.words?.english ?? "")
      }
    }
  }

  /// The grade minus the sum of the scores that Autolab gets, in hundredths.
  public var autolabDifference: Int {
    (grade.hundredths ?? 0) - grade.stages.reduce(0) { $0 + $1.hundredths }
  }

  /// The line that Autolab reads at the end of a grader's output: the points of each stage, for a problem of its name.
  ///
  /// Autolab rejects a score that is not one of its problems, so lateness and adjustments cannot be in it.
  public func autolab() throws -> String {
    struct Result: Encodable {
      var scores: [String: Double]
      var scoreboard: [Double]
    }
    let hundredths = grade.stages.map(\.hundredths)
    let points = (hundredths + [hundredths.reduce(0, +)]).map { Double($0) / 100 }
    let result = Result(scores: Dictionary(zip(grade.stages.map(\.id), points)) { $1 }, scoreboard: points)
    let encoder = JSONEncoder()
    encoder.outputFormatting = .sortedKeys
    return String(decoding: try encoder.encode(result), as: UTF8.self)
  }
}

/// Gradescope's own names.
private struct GradescopeResult: Encodable {
  struct Test: Encodable {
    var name: String
    var number: String
    var score: Double
    var max_score: Double
    var status: String
    var output: String
    var output_format = "text"
    var visibility = "visible"
  }
  struct Evidence: Encodable {
    var digest: String?
    var attempt: String?
    var week: String
  }
  var score: Double
  var output: String
  var output_format: String
  var visibility: String
  var stdout_visibility: String
  var tests: [Test]
  var extra_data: Evidence
}
