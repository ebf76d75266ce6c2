import Foundation
import Languages
import Submissions
import TestSupport
import Testing
import Weeks

/// In Python, whose changes need no compiler.
@Suite struct HuntTests {
  private func lab(_ line: String, in folder: URL, status: Int32 = 0) throws -> String {
    let result = try LabProcess(line.split(separator: " ").map(String.init), in: folder).wait()
    #expect(result.status == status, "\(line): \(result.output)\(result.errors)")
    return result.output + result.errors
  }

  private func status(in folder: URL) throws -> (hunts: [String: Int]?, weeks: NSArray?) {
    let output = try LabProcess.run("status", "--json", in: folder).output
    let document = try JSONSerialization.jsonObject(with: Data(output.utf8)) as? [String: Any]
    return (document?["hunts"] as? [String: Int], (document?["weeks"] as? [Any]).map(NSArray.init))
  }

  @Test func `A hunt fails as shown, narrows its place, and ends when the change is undone`() throws {
    let course = try PythonCourse("week0")
    // As an editor on Windows saves it.
    try #require(
      try course.shell(#"sed -i 's/$/\r/; 1s/^/\xef\xbb\xbf/' src/cafe/client.py src/cafe/server.py"#).status
        == 0)
    #expect(try lab("hunt 0A", in: course.folder, status: 64).contains("First pass: lab test 0A"))
    #expect(try lab("hunt 0Z", in: course.folder, status: 64).contains("Your topics have: 0A"))
    _ = try lab("test 0A", in: course.folder)
    let (own, before) = try (SourceFiles.digest(in: course.week), status(in: course.folder))

    let started = try lab("hunt 0a --seed 1", in: course.folder)
    #expect(started.contains(/0A\.\w+ failed:/) && started.contains("cd hunts/0A-1/week0"), "\(started)")
    let hunt = course.folder.appendingPathComponent("hunts/0A-1/week0")
    #expect(try lab("test", in: hunt, status: 1).contains("lab hint narrows"))
    #expect(try lab("replay", in: hunt, status: 1).contains(" failed: "))
    for line in ["submit", "start week1"] {
      #expect(try lab(line, in: hunt, status: 64).contains("deliberate bug"))
    }

    let changed = try LabProcess.shell("diff -rq src ../../../week0/src", in: hunt).output
    let path = try #require(changed.wholeMatch(of: /Files (\S+) and \S+ differ\n/)).1
    #expect(try lab("hint", in: hunt) == "Hint 1 of 3: The bug is in \(path).\n")
    #expect(try lab("hunt --hint", in: course.folder).contains("Hint 2 of 3: It is in `"))
    #expect(try status(in: course.folder).hunts == ["started": 1, "solved": 0, "revealed": 0])
    // A student may hand in the whole course folder.
    let submitted = try GradedSources(SubmissionReader().read(course.folder.path), for: Week.week0.suite)
    #expect(
      submitted.files[String(path)]
        == (try Data(contentsOf: course.week.appendingPathComponent(String(path)))))

    try #require(try LabProcess.shell("cp ../../../week0/\(path) \(path)", in: hunt).status == 0)
    #expect(try lab("test --seeds 1", in: hunt).contains("must pass to solve"))
    #expect(try lab("test", in: hunt).contains("Hunt 0A-1 is over"))
    let first = try lab("hunt --reveal", in: hunt)

    _ = try lab("hunt 0A --seed 1", in: hunt)
    let second = try lab("hunt --reveal", in: course.folder)
    #expect(second.contains("Hunt 0A-2") && second.contains(/\d+ -\s/))
    #expect(first.split(separator: "\n").dropFirst() != second.split(separator: "\n").dropFirst())
    #expect(try lab("status", in: hunt).contains("1 solved, 1 revealed, 0 open"))
    #expect(try SourceFiles.digest(in: course.week) == own)
    #expect(try status(in: course.folder).weeks == before.weeks && before.weeks != nil)
  }
}
