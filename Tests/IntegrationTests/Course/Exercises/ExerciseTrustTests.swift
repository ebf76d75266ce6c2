import Foundation
import TestSupport
import Testing

struct ExerciseTrustTests {
  private let exercise: NewExercise
  private let looking =
    "lab read 1A; lab read IA; lab status; lab doctor; lab hint IA; lab help; lab ---completion read -- positional@0 0 0"

  init() throws {
    exercise = try NewExercise()
    try exercise.run("mkdir try && cd try && lab start ids")
  }

  private var hasRun: Bool { FileManager.default.fileExists(atPath: exercise.term.path("ran")) }

  private func addWitness(in folder: String) throws {
    try exercise.run("echo \"open('\(exercise.term.path("ran"))', 'w')\" >>\(folder)/exercises/ids/checks.py")
  }

  @Test func `Looking runs no code, even the user's own`() throws {
    try addWitness(in: ".")
    #expect(try exercise.run("cd try; \(looking); true").contains("before its last edit"))
    #expect(!hasRun)
    try exercise.run("cd try && lab test --quick", status: 1)
    #expect(hasRun)
  }

  @Test(arguments: [true, false])
  func `No command runs the checks in a submission, until the user says so`(isInClass: Bool) throws {
    let folder = isInClass ? "submissions/1001" : try Scratch.folder().path
    try exercise.run("mkdir -p \(folder) && cp -R try/. exercises course.yaml gradebook.sqlite \(folder)")
    try addWitness(in: folder)
    try exercise.run(
      "cd \(folder)/ids; \(looking); lab test --quick; lab start ids; cd ..; lab gradebook; lab package; true"
    )
    #expect(
      try exercise.run("cd \(folder) && lab grade ids --week ids --unsandboxed", status: 64).contains(
        "--trust"))
    #expect(!hasRun)
    try exercise.run("cd \(folder) && lab verify ids --trust --scenarios IA.crashes --seeds 1")
    #expect(hasRun)
  }

  @Test(arguments: [
    ("\"checks\":[0", "\"checks\":[70"), ("Unique ids", "\\u001b[2J"),
    ("\"points\":4", "\"points\":\(Int.max)"),
  ])
  func `A forged manifest is refused`(old: String, new: String) throws {
    try exercise.replace(old, with: new, in: "manifest.json")
    #expect(try exercise.run("lab read 1A").contains("manifest is missing or damaged"))
  }
}
