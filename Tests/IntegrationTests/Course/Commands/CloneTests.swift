import Foundation
import TestSupport
import Testing

struct CloneTests {
  private static let commit: String =
    "git init -q . && git add -A && git -c user.name=a -c user.email=a@example.org commit -qm work"

  @discardableResult private func shell(_ line: String, in folder: URL) throws -> String {
    let result = try LabProcess.shell(line, in: folder)
    try #require(result.status == 0, "\(line): \(result.output)\(result.errors)")
    return result.output
  }

  /// Commits a folder, and clones it under a name into a new, empty one.
  private func clone(_ folder: URL, as name: String) throws -> URL {
    let target = try Scratch.folder().appendingPathComponent(name)
    try shell(Self.commit + " && git clone -q . '\(target.path)'", in: folder)
    return target
  }

  @Test(arguments: [
    ("", ".lab/\n"), ("mine", "mine\n.lab/\n"), ("a\r\nb", "a\r\nb\r\n.lab/\r\n"), ("/.lab\r\n", "/.lab\r\n"),
    ("# .lab/\n", "# .lab/\n.lab/\n"),
  ])
  func `lab start adds one line to the ignore file`(before: String, after: String) throws {
    let folder = try Scratch.folder()
    let file = folder.appendingPathComponent(".gitignore")
    if !before.isEmpty { try Data(before.utf8).write(to: file) }
    for _ in 1...2 { #expect(try LabProcess.run("start", "week0", in: folder).status == 0) }
    #expect(try Data(contentsOf: file) == Data(after.utf8))
  }

  @Test func `Any command hides the lab folder of an earlier release from git`() throws {
    let course = try PythonCourse("week0")
    try shell("rm .gitignore .lab/.gitignore .lab-course.json", in: course.folder)
    #expect(try course.lab("status").status == 0)
    #expect(try shell(Self.commit + " && git ls-files .lab", in: course.folder) == "")
  }

  @Test func `A clone works from a week's folder, keeps its language and stays clean`() throws {
    let folder = try clone(PythonCourse("week0", language: "ko").folder, as: "course")
    let week = folder.appendingPathComponent("week0")
    #expect(!FileManager.default.fileExists(atPath: folder.path + "/.lab"))
    #expect(try LabProcess.run("status", in: week).output.contains("다음: 0A"))
    try shell(LabProcess.pytest, in: week)
    #expect(try LabProcess.run("test", "0A", in: folder).status == 0)
    #expect(try shell("git status --porcelain", in: folder) == "")
  }

  @Test func `A clone without the marker is recognised, and an update says what it cannot know`() throws {
    let course = try PythonCourse("week0")
    try shell("rm .lab-course.json && touch notes.txt", in: course.folder)
    let folder = try clone(course.folder, as: "course")
    let update = try LabProcess.run("start", "--update", in: folder.appendingPathComponent("week0/src"))
    #expect(update.status == 0 && update.output.contains("only you changed"), "\(update.errors)")
    #expect(try LabProcess.run("start", "--update", in: folder).output.contains("up to date"))
  }

  @Test func `A marker that a deleted course left behind makes no course folder`() throws {
    let folder = try PythonCourse("week0").folder
    try shell("rm -r .lab week0 && mkdir new", in: folder)
    #expect(try LabProcess.run("start", "week0", in: folder.appendingPathComponent("new")).status == 0)
    #expect(try shell("find . -name .lab", in: folder) == "./new/.lab\n")
  }

  @Test func `A repository of one week works only in a folder of its own`() throws {
    let week = try clone(PythonCourse("week0").week, as: "week0")
    let parent = week.deletingLastPathComponent()
    let atHome = try LabProcess.run("status", in: week, environment: ["HOME": parent.path])
    try shell("touch taxes.pdf", in: parent)
    for refused in try [atHome, LabProcess.run("test", in: week), LabProcess.run("start", "week0", in: week)]
    {
      #expect(
        refused.status == 64 && refused.errors.contains("Move it into an empty folder"), "\(refused.errors)")
    }
    #expect(try LabProcess.run("status", in: parent).status == 64)
    #expect(try shell("find . -name .lab && rm taxes.pdf", in: parent) == "")
    #expect(try LabProcess.run("test", "0A", in: week).status == 0)
  }
}
