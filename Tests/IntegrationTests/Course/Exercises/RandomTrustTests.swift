import Foundation
import LabKit
import TestSupport
import Testing

/// Unpacked submissions in random layouts, whose checks leave a mark if they run.
@Suite(.needsSandbox)
struct RandomTrustTests {
  /// None of them gives trust to the submission's exercises. Where a command would take long, it fails after loading them.
  private static let commands = [
    "", "help", "new other --exercise", "start ids --python", "next IA", "test IA --quick", "read IA",
    "replay 1",
    "hint IA", "diff", "restore --list", "status", "submit ids", "join http://127.0.0.1:1 AAAAA-BBBBB",
    "ask why",
    "hunt IA", "explore IA", "chart IA", "cluster up ids", "chaos", "check-history none.json",
    "package --print-settings", "package --site site --python --language en --settings own.yaml",
    "grade . --week ids", "grade . --week week0 --dry-run",
    "grade .. --week week0 --dry-run --gradebook ../g.sqlite",
    "gradebook", "gradebook assignments", "serve --new-addresses", "diagnose . --week ids", "rerun none",
    "verify week0 --python --scenarios none", "verify 0 --python --scenarios none", "verify --scenarios none",
    "verify other --scenarios none", "install --prefix /dev/null/lab", "doctor --python",
    "demo --python --swift",
  ]

  @Test func `Every command is tried`() throws {
    let help = try LabProcess.run("--help", in: Scratch.folder()).output
    let names = Set(help.matches(of: /\n  ([a-z][a-z-]+) {2}/).map { String($0.1) })
    #expect(names.count > 20 && names.isSubset(of: Self.commands.map { String($0.prefix { $0 != " " }) }))
  }

  @Test(arguments: 1...Sweep.count(20, in: "shards", sample: 3))
  func `No command runs a submission's checks`(seed: Int) throws {
    var random = RandomStream(seed: UInt64(seed))
    let exercise = try NewExercise()
    let mark = exercise.term.path("mark")
    let root = try random.element(of: ["submissions/1001", "1001", "a/b/c", Scratch.folder().path + "/hw"])
    let work = random.element(of: [".", "work", "my work/final"])
    let parent = random.element(of: [".", work])
    let extras = [
      "cp course.yaml '\(root)/\(parent)'", "cp gradebook.sqlite '\(root)/\(parent)'",
      // The exercise under the names by which `lab verify` knows a week.
      "cd '\(root)/\(parent)/exercises' && for name in week0 week1 0; do cp -R ids $name; done",
      // What a checkout of the course has.
      "cd '\(root)' && mkdir -p Labs/LabKit Solutions && cp -R '\(LabProcess.repository.path)/Solutions/ExerciseTemplate' Solutions",
    ].filter { _ in random.element(of: [true, true, false]) }
    try exercise.run(
      """
      set -e
      lab gradebook assignments && mkdir -p try '\(root)/\(work)' && (cd try && lab start ids)
      cp -R try/. '\(root)/\(work)' && cp -R exercises '\(root)/\(parent)'
      echo 'topics: [ids]' >'\(root)/\(parent)/own.yaml'
      \(extras.map { "(\($0))" }.joined(separator: "\n"))
      find '\(root)' -name checks.py -exec sed -i "1i open('\(mark)', 'w')" {} +
      """)

    for folder in Set([".", work, work + "/ids", parent + "/exercises/ids"]).sorted() {
      let lines = Self.commands.map {
        "lab \($0) >/dev/null 2>&1; [ ! -e '\(mark)' ] || { echo lab '\($0)'; exit; }"
      }
      let culprit = try exercise.run("cd '\(root)/\(folder)' || exit\n" + lines.joined(separator: "\n"))
      try #require(culprit == "", "in \(root)/\(folder), with \(extras)")
    }
    try exercise.run("cd '\(root)/\(parent)' && lab verify ids --scenarios none; [ -e '\(mark)' ]")
  }
}
