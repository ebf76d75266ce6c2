import CourseFolder
import Curriculum
import Foundation
import Languages
import Submissions
import Testing
import Weeks

@Suite("Packed submissions")
struct PackedSubmissionTests {
  @Test(arguments: [("\r", String.Encoding.utf8), ("\r\n", .utf16)])
  func `A form names its team with any line ending or encoding`(newline: String, encoding: String.Encoding)
    throws
  {
    let file = try #require(["## Team", "조하늘", ""].joined(separator: newline).data(using: encoding))
    #expect(try SubmissionForm(file: file).answers[.team] == "조하늘")
  }

  @Test func `A form in another encoding is held, and not read without its team`() throws {
    let refusal = #expect(throws: SubmissionRefusal.self) {
      try SubmissionForm(file: Data("## Team\nRen".utf8) + [0xE9] + Data("e\n".utf8))
    }
    #expect(refusal?.text.english == "has a SUBMISSION.md that is not UTF-8 text. Save it as UTF-8")
    #expect(refusal?.isCertain == false)
  }

  private let form = Data(
    "## Collaborators\nnobody\n## Tools used\nnone\n## Hours\nabout 12,5 h\n## What was hard\ntime\n".utf8)

  @Test("each week's solution reads back from its archive to the same digest, and packs to the same bytes")
  func solutions() throws {
    for suite in Suites.all.flatMap({ $0.languages.map($0.written(in:)) }) {
      let folder = try TemporaryFolder()
      let solution = suite.solutionFolder(in: repository)
      for path in try SourceFiles.all(in: solution)
      where path.hasPrefix(suite.language.layout.sourceFolder) {
        try folder.write("anna/\(path)", Data(contentsOf: solution.appendingPathComponent(path)))
      }
      try folder.write("anna/SUBMISSION.md", form)
      let submitted = try SubmissionReader().read(folder.url.path + "/anna")
      let packed = try PackedSubmission(submitted, of: suite)
      #expect(try PackedSubmission(submitted, of: suite).archive == packed.archive)
      let readBack = try GradedSources(
        SubmissionReader().read(folder.write("anna.tar.gz", packed.archive)), for: suite)
      #expect(readBack.files == packed.sources.files)
      #expect(readBack.digest == packed.sources.digest)
      #expect(readBack.files.count >= 2 && readBack.language.id == suite.language.id)
      #expect(readBack.form?.open == [])
      #expect(readBack.form?.hours == 12.5)
    }
  }

  @Test("the tar program unpacks it, with names of any length")
  func unpacking() throws {
    var submitted = SubmittedFiles()
    let long = "Sources/Raft/" + String(repeating: "long/", count: 25) + "가.swift"
    submitted.files = ["Sources/Raft/a.swift": Data("a".utf8), long: Data("b".utf8), "SUBMISSION.md": form]
    let packed = try PackedSubmission(submitted, of: Suites.week1)
    let folder = try TemporaryFolder()
    try folder.write("a.tar.gz", packed.archive)
    let tar = try Process.run(
      URL(fileURLWithPath: "/usr/bin/env"),
      arguments: ["tar", "-C", folder.url.path, "-xzf", folder.url.path + "/a.tar.gz"])
    tar.waitUntilExit()
    #expect(tar.terminationStatus == 0)
    let unpacked = try SubmissionReader().read(folder.url.path + "/week1")
    #expect(unpacked.files.filter { $0.key != "manifest.json" } == submitted.files)
    let manifest = try #require(unpacked.files["manifest.json"])
    let object = try #require(try JSONSerialization.jsonObject(with: manifest) as? [String: Any])
    #expect(object["digest"] as? String == packed.sources.digest)
    #expect(
      (object["files"] as? [[String: Any]])?.compactMap { $0["path"] as? String } == [
        "Sources/Raft/a.swift", long,
      ])
  }
}

@Suite("SUBMISSION.md")
struct SubmissionFormTests {
  @Test(
    "an empty form has no answer but the hours that lab knows, in each language",
    arguments: CourseLanguage.allCases)
  func empty(language: CourseLanguage) {
    let unknown = SubmissionForm(SubmissionForm.empty(Suites.week1, language, hours: nil))
    #expect(unknown.open == [.collaborators, .tools, .hours])
    let known = SubmissionForm(SubmissionForm.empty(Suites.week1, language, hours: 7.25))
    #expect(known.open == [.collaborators, .tools])
    #expect(known.hours.map { abs($0 - 7.25) < 0.1 } == true)
  }

  @Test("answers are read whatever the order and the ends of lines; comments and unknown headings are none")
  func answers() {
    let text = "intro\r\n# what was HARD\r\n a \r\n b\r\n## Hours\n<!--\n9\n-->\n## Other\nx\n## 사용한 도구\n없음"
    let form = SubmissionForm(text)
    #expect(form.answers == [.difficulties: "a \n b", .tools: "없음"])
    #expect(form.open == [.collaborators, .hours])
    #expect(form.hours == nil)
  }
}
