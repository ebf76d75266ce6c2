import Archives
import Foundation
import Submissions
import TestSupport
import Testing
import WorkshopAPI

/// A class whose assignment hw1 is a new exercise, which a test edits. Its runs are short, because tests grade it many times.
final class EditedClass {
  /// Statements for `handle`, whose verdicts do not depend on the seed.
  enum Code: String, CaseIterable {
    case correct = "pass"
    /// Correct, but the wrong check rejects it.
    case largeIDs = "self.count += 10**6"
    case repeatsIDs = "self.count = self.index = 0"
    /// Fails only the private scenario.
    case smallClusters = "if self.size > 5: return"
  }

  static let students = ["ana", "ben", "cho"]
  static let grade = "lab grade --assignment hw1"
  static let release = grade + " --release --early test"

  let exercise: NewExercise
  private(set) var name = "ids"
  private(set) var stage = "IA"

  var term: Term { exercise.term }

  init(settings: String = "") throws {
    exercise = try NewExercise()
    try term.write("id,name\n" + Self.students.map { "\($0),Name \($0)\n" }.joined(), to: "class.csv")
    try term.write(
      """
      \(settings)
      time_zone: UTC
      percent_a_day: 10
      results: at_once
      submissions_per_hour: 100
      seeds: 1
      assignments:
        hw1: {stages: [IA], due: 2090-01-02}

      """, to: "course.yaml")
    try edit("s/nodes=12/nodes=6/; s/, seeds=20//; s/faults=/seeds=1, rounds=2, faults=/", in: "*checks.py")
    try run("lab gradebook roster class.csv")
  }

  @discardableResult
  func run(_ line: String, status: Int32 = 0, sourceLocation: SourceLocation = #_sourceLocation) throws
    -> String
  {
    try exercise.run(line, status: status, sourceLocation: sourceLocation)
  }

  /// Runs a sed script on files of the exercise.
  func edit(_ script: String, in files: String = "checks.py") throws {
    try term.shell("cd exercises/\(name) && sed -i '\(script)' \(files)")
  }

  func editContract(_ script: String) throws {
    try edit(script, in: "starter/python/src/\(name)/contract.py")
  }

  /// Adds or removes a check that rejects large ids.
  func toggleWrongCheck() throws {
    try edit("s/event or issued > 10..6:/event:/; t; s/is not event:/is not event or issued > 10**6:/")
  }

  func addScenario(_ id: String, to file: String = "checks.py") throws {
    try edit("$a server.scenario(\"\(stage).\(id)\", \"more\", points=5, seeds=1, rounds=1)", in: file)
  }

  func renameStage(to new: String) throws {
    try edit("s/\\b\(stage)\\b/\(new)/g", in: "*.py README.md steps.tsv ../../course.yaml")
    stage = new
  }

  func renameExercise(to new: String) throws {
    try edit("s/from \(name)\\./from \(new)./", in: "$(find . -name '*.py')")
    try term.shell("cd exercises && for d in \(name)/s*/python/src .; do mv $d/\(name) $d/\(new); done")
    name = new
    // It gives trust to the new folder before it looks for the scenario.
    try term.lab("verify \(new) --scenarios none", status: 64)
  }

  /// The solution with today's contract and the code, as `lab submit` packs it.
  func archive(_ code: Code, note: String = "") throws -> Data {
    var tar = TarWriter()
    for (kind, file) in [("starter", "contract.py"), ("solution", "server.py")] {
      let text = try term.read("exercises/\(name)/\(kind)/python/src/\(name)/\(file)")
        .replacing("self.count += 1", with: "\(code.rawValue)  # \(note)\n        self.count += 1")
      tar.add("\(name)/src/\(name)/\(file)", Data(text.utf8))
    }
    tar.add(
      "\(name)/manifest.json", Data(#"{"schema": 1, "assignment": "hw1", "stages": ["\#(stage)"]}"#.utf8))
    return Zlib.compress(tar.finished(), as: .gzip)
  }

  /// Writes a download with only these files, and grades it.
  @discardableResult
  func grade(_ work: [String: Code], on day: Int = 1, options: String = "") throws -> String {
    for (student, code) in work {
      try term.write(archive(code, note: "\(day)"), to: "in\(day)/\(student).tar.gz")
    }
    return try run(Self.grade + " in\(day) --received 2090-01-0\(day) " + options)
  }

  func serve() throws -> RunningWorkshop { try RunningWorkshop(term, options: ["--jobs", "1"]) }

  /// Uploads code, and waits until it is recorded.
  func send(_ code: Code, from student: String, note: String = "", to workshop: RunningWorkshop) throws {
    let token = try workshop.token(of: student)
    let file = try archive(code, note: note)
    var receipt: Receipt?
    // The server notices a new name within a second.
    _ = wait {
      receipt = try? workshop.client.send(.submit, "?work=hw1", token: token, body: file).decoded(
        Receipt.self)
      return receipt != nil
    }
    let number = try #require(receipt).number
    try #require(wait { workshop.process.errorsSoFar.contains("  receipt \(number), ") })
  }

  /// After an edit, the server may grade every upload again. On a busy machine, each takes half a minute.
  func wait(until condition: () throws -> Bool) rethrows -> Bool {
    try LabProcess.waitUntil(seconds: 600, stepMicroseconds: 500_000, condition)
  }

  /// The exported grades of those who have handed in: "7/10", with a star if outdated, or else why there are no points.
  func grades(in assignment: String = "hw1") throws -> [String: String] {
    try run("lab gradebook --assignment \(assignment) --export json grades.json")
    let students = try #require(try Document(term.read("grades.json")).top["students"] as? [[String: Any]])
    return try students.reduce(into: [:]) { grades, student in
      let entry = try #require((student["assignments"] as? [[String: Any]])?.first)
      let state = entry["state"] as? String ?? ""
      guard state != "notSubmitted" else { return }
      let points = (entry["points"] as? Double).map {
        String(format: "%g/%d", $0, entry["maxPoints"] as? Int ?? 0)
      }
      grades[student["student"] as? String ?? ""] = (points ?? state) + (entry["outdated"] == nil ? "" : "*")
    }
  }
}
