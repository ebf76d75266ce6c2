import Curriculum
import Exports
import Foundation
import GradePolicy
import Languages
import Settings
import Submissions
import Testing
import Weeks

@Suite("The programming language of a submission")
struct SubmissionLanguageTests {
  private static let swift: ZipEntry = ZipEntry("week1/Sources/Raft/Raft.swift", "// swift")
  private static let python: ZipEntry = ZipEntry("week1/src/raft/node.py", "## python")

  private func graded(_ entries: [ZipEntry], settings: String = "") throws -> ClassFolder {
    let course = try ClassFolder(roster: "id,name\ns1,Ana\n", settings: ClassFolder.lateRules + settings)
    try course.write("s1.zip", HandMadeArchive.zip(entries))
    try course.grade()
    return course
  }

  private func starter(in name: String) throws -> [ZipEntry] {
    let language = try #require(ProgrammingLanguages.named(name))
    let files = try GradedPackage.starter(of: Suites.week1.written(in: language))
    try #require(!files.isEmpty)
    return files.map { ZipEntry("week1/" + $0, String(decoding: $1, as: UTF8.self)) }
  }

  @Test func `An untouched starter of the other language is ignored`() throws {
    #expect(try graded([Self.python] + starter(in: "swift")).counting() == ["s1": "python"])
    #expect(try graded([Self.swift] + starter(in: "python")).counting() == ["s1": "swift"])
  }

  @Test(arguments: [false, true]) func `Work in both languages is held until one is chosen`(isNested: Bool)
    throws
  {
    let both = [Self.swift, Self.python]
    let course = try graded(
      isNested ? [ZipEntry("code.zip").with { $0.content = HandMadeArchive.zip(both) }] : both)
    #expect(try course.points() == ["s1": "held"])
    let summary = try course.summary()
    #expect(summary.contains("week1/Sources, week1/src") && summary.contains("--folder COPY"))
    try course.assign("s1.zip", to: ["s1"], folder: "week1/src")
    try course.grade()
    #expect(try course.counting() == ["s1": "python"])
    #expect(try course.points() == ["s1": "100"])
  }

  @Test(arguments: [false, true]) func `An excluded language is held until it is allowed`(isException: Bool)
    throws
  {
    let course = try graded([Self.python], settings: "programming_languages: swift\n")
    #expect(try course.points() == ["s1": "held"])
    #expect(try course.summary().contains("Python code in week1/src, but the course accepts only Swift"))
    if isException {
      try course.assign("s1.zip", to: ["s1"], folder: "week1/src")
    } else {
      course.settings.weeks["week1"]?.programmingLanguages = nil
    }
    try course.grade()
    #expect(try course.points() == ["s1": "100"])
  }

  @Test(arguments: ["my env/", "", "src/raft/tools/"])
  func `A virtual environment counts towards no limit`(place: String) throws {
    let generated = ["bin/ruff", "bin/activate_this.py", "lib/python3.12/site-packages/x/src/raft/a.py"].map {
      place + $0
    }
    let paths = generated + ["src/raft/__pycache__/node.pyc", "src/raft/node.py", place + "pyvenv.cfg"]
    let links = [place + "bin/python", place + "lib64"]
    let folder = try TemporaryFolder()
    for path in paths { try folder.write("week1/" + path, "x") }
    for link in links {
      try FileManager.default.createSymbolicLink(
        atPath: folder.url.path + "/week1/" + link, withDestinationPath: "lib")
    }
    let entries =
      paths.map { ZipEntry($0, "x") } + links.map { ZipEntry($0, "lib").with { $0.mode = 0o120777 } }
    var reader = SubmissionReader()
    reader.limits.files = 2
    for path in [folder.url.path + "/week1", try folder.write("a.zip", HandMadeArchive.zip(entries))] {
      #expect(
        try GradedSources(reader.read(path), for: Suites.week1).files.keys.sorted() == ["src/raft/node.py"])
    }
  }

  @Test func `Generated files do not make a folder late`() throws {
    let course = try ClassFolder(roster: "id,name\ns1,Ana\n")
    for path in ["src/raft/node.py", "env/pyvenv.cfg"] { try course.write("s1/" + path, [35]) }
    for path in ["src/raft/__pycache__/node.pyc", "env/bin/pytest"] {
      try course.write("s1/" + path, [35], at: ClassFolder.download)
    }
    try course.grade()
    #expect(try course.points() == ["s1": "100"])
  }

  @Test func `Each week of one archive has its own language`() throws {
    let weeks = [(Week.week0.suite, "src/cafe/main.py"), (Suites.week1, "Sources/Raft/Raft.swift")]
    let packed = try weeks.map { suite, path in
      var submitted = SubmittedFiles()
      // In Python, this is an ordinary decorator.
      submitted.files[path] = Data((path.hasSuffix(".py") ? "@main" : "work").utf8)
      return try PackedSubmission(submitted, of: suite)
    }
    let read = try SubmissionReader().read(archive: PackedSubmission.archive(of: packed))
    #expect(try weeks.map { try GradedSources(read, for: $0.0).language.id } == ["python", "swift"])
  }

  @Test func `JPlag gets a folder and a command per language`() throws {
    let course = try ClassFolder(roster: "id,name\ns1,Ana\ns2,Bo\n")
    let code = "x = 1  # any Node\n"
    try course.handIn("s1/")
    try course.write("s2/src/raft/node.py", Array(code.utf8))
    try course.grade()
    let (folder, grades) = (course.folder.url.appendingPathComponent("jplag"), try course.grades())
    let (count, commands) = try PlagiarismFolder(folder: folder).write(
      grades, item: grades.columns[0], from: course.gradebook, starter: ["a.swift": Data(), "a.py": Data()])
    #expect(count == 2)
    #expect(
      commands.map { $0.replacing(folder.path + "/", with: "") } == [
        "java -jar jplag.jar -l swift -r results-swift -bc swift/starter swift/submissions",
        "java -jar jplag.jar -l python3 -r results-python -bc python/starter python/submissions",
      ])
    let own = "python/submissions/s2/src/raft/node.py"
    #expect(
      try SourceFiles.all(in: folder) == [
        "python/starter/a.py", own, "swift/starter/a.swift", "swift/submissions/s1/Sources/Raft/Raft.swift",
      ])
    #expect(try String(contentsOfFile: course.folder.url.path + "/jplag/" + own, encoding: .utf8) == code)
  }
}
