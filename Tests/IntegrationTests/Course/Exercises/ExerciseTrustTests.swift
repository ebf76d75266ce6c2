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

  @Test(arguments: [
    ("lab verify ids --scenarios none", ["ids"]),
    ("lab verify ids --scenarios none --trust", ["ids", "more"]),
    ("lab grade ids --week ids --trust --dry-run", ["ids", "more"]), ("lab new third --exercise", []),
  ])
  func `Trust is given to the named exercise, or with --trust to all`(command: String, trusted: [String])
    throws
  {
    try exercise.run("lab new more --exercise && mkdir copy && cp -R exercises course.yaml copy")
    // Earlier versions recorded whole folders, also on a guess.
    try exercise.run(
      """
      cd copy && records=${XDG_STATE_HOME:-~/.local/state}/lab/trusted-folders && mkdir -p $records
      pwd -P >$records/$(printf %s "$(pwd -P)" | sha256sum | cut -c-64)
      """)
    #expect(try exercise.run("cd copy && lab package", status: 64).contains("lab verify ids --trust"))
    try exercise.run("cd copy && \(command); true")
    for name in ["ids", "more"] {
      try exercise.run("cd copy && lab start \(name)", status: trusted.contains(name) ? 0 : 64)
    }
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
