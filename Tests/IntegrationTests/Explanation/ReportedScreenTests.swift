import Foundation
import TestSupport
import Testing

/// Failures whose screens hid or misstated the cause. `Tests/Explanation/ReportedScreens/reported.tsv` lists them, with what must be shown.
///
/// In its setup lines, `$P` is the folder of the faulty programs, `$S` is `Solutions`, and `$D` an author's exercise for the unit.
/// `LAB_WRITE_SCREENS=1` rewrites the snapshots.
struct ReportedScreenTests {
  /// One row of the table.
  struct Report: CustomTestStringConvertible {
    let testDescription: String
    /// The arguments of `lab start`.
    let start: String
    /// A shell line that puts the mistake into the unit's folder.
    let setup: String
    let commands: [String]
    let shown: [String]

    var unit: String { String(start.prefix { $0 != " " }) }
    /// The built-in unit whose check runs it. Only an author has the exercise on snapshots.
    var builtInUnit: String { unit == "snapshots" ? "gossip" : unit }
  }

  private static let folder = LabProcess.repository.appendingPathComponent(
    "Tests/Explanation/ReportedScreens")

  private static func reports() throws -> [Report] {
    try String(contentsOf: folder.appendingPathComponent("reported.tsv"), encoding: .utf8).split(
      separator: "\n"
    )
    .dropFirst().map { row in
      let cells = row.split(separator: "\t").map(String.init)
      return Report(
        testDescription: cells[0], start: cells[1], setup: cells[2],
        commands: cells[3].components(separatedBy: "; "), shown: Array(cells[4...]))
    }
  }

  /// Between them, they have an exception, a lost message, a step rule, an author's exercise, and each kind of question.
  private static let sample: Set = [
    "second-ack", "sends-once", "shared-list", "old-copy", "no-return", "no-channel-state",
  ]

  @Test(arguments: Sweep.cases(try reports(), unit: \.builtInUnit) { sample.contains($0.testDescription) })
  func `The screen, or a question about it, shows the cause`(report: Report) throws {
    let course = try Scratch.folder()
    let unit = report.unit
    let environment = [
      "P": Self.folder.path + "/Programs",
      "D": LabProcess.repository.path + "/Tests/LabTests/Releases/0.5.0/own-exercises/exercises/" + unit,
      "S": LabProcess.repository.path + "/Solutions", "COLUMNS": "80",
      "PATH": LabProcess.executable.deletingLastPathComponent().path + ":"
        + (ProcessInfo.processInfo.environment["PATH"] ?? ""),
    ]
    let setup = try LabProcess.shell(
      """
      if [ -d "$D" ]; then mkdir exercises && cp -r --no-preserve=mode "$D" exercises && ! lab verify \(unit) --scenarios none; fi &&
      lab start \(report.start) && cd \(unit) && copy() { cp -r --no-preserve=mode "$@"; } && \(report.setup)
      """, in: course, environment: environment)
    try #require(setup.status == 0, "\(setup.output) \(setup.errors)")
    var transcript = ""
    for var command in report.commands {
      if command == "the footer's" {
        command = String(try #require(transcript.firstMatch(of: /(?:look|field): +(lab replay .+)/)).1)
      }
      let result = try LabProcess.shell(
        command, in: course.appendingPathComponent(unit), environment: environment)
      #expect(result.status == 1, "\(command): \(result.errors)")
      // The table and the points have measured times.
      let lines = result.output.components(separatedBy: "\n")
      let start =
        command.hasPrefix("lab test") ? lines.firstIndex { $0.contains(/^(\d|shrunk).* nodes?\b/) } : 0
      let screen = lines[(start ?? 0)...].prefix { !$0.hasPrefix("see: ") }
      #expect(screen.allSatisfy { $0.count <= 80 })
      transcript += "$ \(command)\n" + screen.joined(separator: "\n") + "\n"
    }
    let unwrapped = transcript.replacing(/\n[ │]*/, with: " ")
    for text in report.shown {
      let isUnwanted = text.hasPrefix("not ")
      #expect(unwrapped.contains(text.trimmingPrefix("not ")) != isUnwanted, "\(text)\n\(transcript)")
    }
    let file = Self.folder.appendingPathComponent(report.testDescription + ".txt")
    if StudentCase.rewritesFiles { try Data(transcript.utf8).write(to: file) }
    #expect(try String(contentsOf: file, encoding: .utf8) == transcript)
  }
}
