import Archives
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Intake
import Rosters
import Settings
import SharedRecords
import Submissions
import Weeks

/// An instructor's folder with submissions and a gradebook. Whatever is taken in is graded with 100 points.
final class ClassFolder {
  static let lateRules =
    "time_zone: Asia/Seoul\npercent_a_day: 10\nweeks:\n  week1:\n    due: 2020-12-20 23:59\n"
  static let onTime = "2020-12-19 12:00"
  static let download = "2020-12-26 12:00"

  let folder: TemporaryFolder
  let gradebook: Gradebook
  var settings: CourseSettings
  private(set) var report: IntakeReport?

  init(roster: String? = nil, settings: String = lateRules) throws {
    folder = try TemporaryFolder()
    gradebook = try Gradebook(file: folder.url.path + "/gradebook.sqlite")
    self.settings = try CourseSettings(settings, file: "course.yaml", weeks: ["week1", "week2"])
    if let roster { try enrol(roster) }
  }

  @discardableResult func enrol(_ roster: String) throws -> [String] {
    try Roster(Data(roster.utf8), name: "class.csv").enrol(in: gradebook)
  }

  func date(_ text: String) throws -> Date { try TypedDate.parse(text, in: settings.timeZone) }

  func path(_ name: String) -> String { folder.url.path + "/in/" + name }

  static func archive(_ code: String, module: String = "Raft") -> [UInt8] {
    Array(
      Zlib.compress(
        HandMadeArchive.tar([HandMadeArchive.TarEntry("week/Sources/\(module)/Raft.swift", "// " + code)]),
        as: .gzip))
  }

  /// Writes an archive, or a folder if the name ends in a slash. Its code is its name, unless `code` is given.
  func handIn(_ name: String, at time: String = onTime, code: String? = nil) throws {
    if name.hasSuffix("/") {
      try write(name + "Sources/Raft/Raft.swift", Array("// \(code ?? name)".utf8), at: time)
    } else {
      try write(name, Self.archive(code ?? name), at: time)
    }
  }

  func write(_ name: String, _ bytes: [UInt8], at time: String = onTime) throws {
    try FileManager.default.setAttributes(
      [.modificationDate: date(time)], ofItemAtPath: folder.write("in/" + name, bytes))
  }

  func remove(_ name: String) throws { try FileManager.default.removeItem(atPath: path(name)) }

  func assign(_ name: String, to students: [String], folder: String? = nil) throws {
    _ = try ManualAssignment(gradebook, suite: Suites.week1)
      .assign(path(name), FileAssignment(students: students, folder: folder), reason: "test")
  }

  func grade(received: String? = nil, times: String? = nil, table: Data? = nil, correctsTimes: Bool = false)
    throws
  {
    var options = IntakeOptions(settings: settings, course: Suites.all)
    options.correctsTimes = correctsTimes
    options.received = try received.map(date)
    options.times = try (table ?? times.map { Data($0.utf8) }).map {
      try SubmissionTimes($0, name: "times.csv", timeZone: settings.timeZone)
    }
    let terms = GradingTerms(
      Suites.week1, key: try gradebook.seedKey(week: "week1"), seeds: 1, isSandboxed: false, settings: "",
      reason: "test")
    let report = try ClassIntake.run([path("")], terms: terms, options: options, into: gradebook)
    self.report = report
    for submission in report.received {
      guard case .begun(let attempt) = try gradebook.begin(terms.attempt(at: submission.digest)) else {
        continue
      }
      try gradebook.record(
        ScenarioRecord(
          stage: "1A", scenario: "1A.elect", title: "", outcome: "passed", points: 100, maxPoints: 100,
          seedsRun: 1,
          seedsFailed: 0, failingSeed: nil, message: nil, virtualMilliseconds: 0, wallMilliseconds: 0),
        attempt: attempt)
      try gradebook.finish(attempt, AttemptEnd(outcome: "passed"))
    }
  }

  func grades() throws -> ClassGrades {
    ClassGrades(try gradebook.classRecords(), settings: settings, weeks: [CourseWeek(Suites.week1)])
  }

  /// Each student's grade as the screen shows it.
  func points() throws -> [String: String] {
    Dictionary(uniqueKeysWithValues: try grades().rows.map { ($0.student.id, $0.cells[0].shortWords) })
  }

  /// The code of each student's submission that counts, which by default is the name of its file.
  func counting() throws -> [String: String] {
    var code: [String: String] = [:]
    for row in try grades().rows {
      guard let digest = row.cells[0].submission?.digest,
        let file = try gradebook.files(of: digest).values.first
      else { continue }
      code[row.student.id] = String(decoding: file.dropFirst(3), as: UTF8.self)
    }
    return code
  }

  func summary() throws -> String { HeldSummary(try grades(), option: "").lines.joined(separator: "\n") }
}
