import Foundation
import GradebookDatabase
import Platform
import TestSupport
import Testing

@Suite(.needsSandbox)
struct MixedClassTests {
  /// Ada's solved week in Python. Her folder is also the instructor's.
  private let course: PythonCourse
  private let grade: [String] = ["grade", "class", "--week", "week0", "--seeds", "1"]

  init() throws {
    course = try PythonCourse("week0")
    try FixedSeeds.installKeys(in: course.folder)
    try shell(#"printf '## Collaborators\nnone\n## Tools used\nnone\n## Hours\n1\n' > week0/SUBMISSION.md"#)
    try shell("mkdir class && echo 'weeks: {week0: {}}' > course.yaml")
  }

  private func shell(_ line: String) throws {
    let result = try LabProcess.shell(line, in: course.folder)
    try #require(result.status == 0, "\(result.errors)")
  }

  private func lab(_ arguments: [String], _ environment: [String: String] = [:], status: Int32 = 0) throws
    -> String
  {
    let result = try LabProcess(arguments, in: course.folder, environment: environment).wait()
    #expect(result.status == status, "\(result.output)\(result.errors)")
    return result.output + result.errors
  }

  @Test func `Both languages are graded, and a missing interpreter costs no points`() throws {
    let solution = LabProcess.repository.path + "/Solutions/week0-lost-reply/Sources"
    try shell("mkdir class/bob && cp -r \(solution.asShellWord) class/bob && cp -r week0 class/ada")
    try shell("cp -r week0 class/cy && echo 'broken = (' > class/cy/src/cafe/extra.py")

    let first = try lab(grade, ["LAB_PYTHON": course.folder.path + "/missing"], status: 70)
    #expect(
      first.contains(/bob +5\/5/) && first.contains(/ada +error in lab/) && first.contains("LAB_PYTHON"),
      "\(first)")

    let second = try lab(grade)
    #expect(second.contains(/ada +5\/5/) && second.contains(/bob +5\/5/), "\(second)")
    #expect(second.contains(/cy +0\/5 .*src\/cafe\/extra.py:1/), "\(second)")
  }

  @Test func `Submitting and grading need no Swift toolchain`() throws {
    // Only an installed lab has the engine already. This one links it for the bench, once.
    try shell("cp -r week0 class/ada")
    _ = try lab(grade + ["--gradebook", "first.sqlite"])
    let broken = try Scratch.script(named: "swiftc", "exit 1").deletingLastPathComponent()
    let environment = ["PATH": broken.path + ":/usr/bin:/bin"]

    let packed = try lab(["submit", "week0"], environment)
    #expect(packed.contains("src/cafe/") && !packed.contains("Stays out"), "\(packed)")
    try shell("rm -r class/ada && mv week0-submission.tar.gz class/ada.tar.gz")
    let graded = try lab(grade, environment)
    #expect(graded.contains(/ada +5\/5/), "\(graded)")
  }

  @Test func `Failing runs are released, also without a sandbox`() throws {
    try shell("cp -r week0 class/ada && echo '1 / 0' >> class/ada/src/cafe/__init__.py")
    let graded = try lab(grade + ["--unsandboxed"])
    #expect(graded.contains(/ada +0\/5/), "\(graded)")
    let released = try lab(["grade", "--release", "--week", "week0", "--early", "test", "--unsandboxed"])
    #expect(released.contains(/ada +[1-9] failing run/), "\(released)")
  }

  @Test func `A student is warned about an excluded language`() throws {
    try shell("echo 'programming_languages: [swift]' >> course.yaml")
    let packed = try lab(["submit", "week0", "--check"])
    #expect(
      packed.contains("accepts week0 only in Swift") && packed.contains("archive is intact, and builds"),
      "\(packed)"
    )
  }
}
