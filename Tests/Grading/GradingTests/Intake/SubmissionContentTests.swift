import Curriculum
import Exports
import Foundation
import GradebookDatabase
import Localization
import SharedRecords
import Submissions
import Testing
import Weeks

@Suite("What is in a file")
struct SubmissionContentTests {
  private static let work = ZipEntry("week1/Sources/Raft/Raft.swift", "// work")

  private static func inner(_ name: String, _ content: [UInt8]) -> ZipEntry {
    ZipEntry(name).with { $0.content = content }
  }

  private static func starter(in folder: String) throws -> ZipEntry {
    let file = repository.appendingPathComponent("Labs/week1-raft/Sources/Raft/Raft.swift")
    return inner(folder + "Sources/Raft/Raft.swift", Array(try Data(contentsOf: file)))
  }

  private func graded(_ archive: [UInt8]) throws -> ClassFolder {
    let course = try ClassFolder(roster: "id,name\ns1,Ana\n")
    try course.write("s1.zip", archive)
    try course.grade()
    return course
  }

  private func refusal(_ entries: [ZipEntry]) throws -> SubmissionRefusal? {
    let folder = try TemporaryFolder()
    let path = try folder.write("a.zip", HandMadeArchive.zip(entries))
    return #expect(throws: SubmissionRefusal.self) {
      try SubmissionOpener(for: Suites.week1, isSandboxed: false).sources(at: path)
    }
  }

  @Test func `Archives as ordinary programs write them are read`() throws {
    let packed = Self.inner("hw/week1-submission.tar.gz", ClassFolder.archive("work"))
    let screenshots = Self.inner("shots.zip", HandMadeArchive.zip([ZipEntry("a.png", "x")]))
    let forms: [String: [UInt8]] = [
      "padded": HandMadeArchive.zip([Self.work]) + [UInt8](repeating: 0, count: 10_000),
      "zip64": HandMadeArchive.zip([Self.work], isZip64: true),
      "icon": HandMadeArchive.zip([
        Self.work, ZipEntry("week1/Icon\r"), ZipEntry("__MACOSX/week1/._Icon\r", "x"),
      ]),
      "case": HandMadeArchive.zip([
        Self.work, ZipEntry("week1/notes.md", "a"), ZipEntry("week1/NOTES.md", "b"),
      ]),
      "root": HandMadeArchive.zip([ZipEntry("/"), Self.work]),
      "nested": HandMadeArchive.zip([packed, screenshots, ZipEntry("hw/report.pdf", "%PDF")]),
      "nested beside the starter": HandMadeArchive.zip([packed, try Self.starter(in: "week1/")]),
      "starter above the work": HandMadeArchive.zip([try Self.starter(in: ""), Self.work]),
    ]
    for (form, archive) in forms { #expect(try graded(archive).counting() == ["s1": "work"], "\(form)") }
  }

  @Test func `An archive in a folder with screenshots is graded`() throws {
    let course = try ClassFolder(roster: "id,name\ns1,Ana\n")
    try course.handIn("s1/week1-submission.tar.gz", code: "work")
    try course.write("s1/screenshots/a.png", [1])
    try course.grade()
    #expect(try course.counting() == ["s1": "work"])
  }

  @Test func `Two different copies are held until one is chosen`() throws {
    let course = try graded(
      HandMadeArchive.zip([ZipEntry("Sources/Raft/Raft.swift", "// other"), Self.work]))
    #expect(try course.points() == ["s1": "held"])
    #expect(try course.summary().contains("2 times: ., week1"))
    #expect(try course.summary().contains("--folder COPY"))
    try course.assign("s1.zip", to: ["s1"], folder: "week1")
    try course.grade()
    #expect(try course.counting() == ["s1": "work"])
    #expect(try course.points() == ["s1": "100"])
  }

  @Test func `Another week's submission is named, and a whole folder of them is a usage error`() throws {
    let other = ClassFolder.archive("store", module: Suites.core[1].modules[0])
    let course = try graded(other)
    #expect(try course.summary().contains("is a submission for week2, not for week1"))
    let wrong = try ClassFolder(roster: "id,name\ns1,Ana\ns2,Bo\n")
    for name in ["s1.zip", "s2.zip"] { try wrong.write(name, other) }
    #expect(throws: GradebookError.self) { try wrong.grade() }
    #expect(try wrong.gradebook.submissions(week: "week1") == [])
  }

  @Test func `A damaged archive is on record once, and held until it is accepted or replaced`() throws {
    let course = try graded(Array("PK\u{3}\u{4} and nothing more".utf8))
    try course.grade()
    let submissions = try course.gradebook.submissions(week: "week1")
    #expect(submissions.map(\.source) == ["s1.zip"])
    let attempts = try course.gradebook.attempts(at: submissions[0].digest, week: "week1")
    #expect(attempts.map(\.end.outcome) == [AttemptEnd.refused])
    #expect(attempts[0].end.message?.english.hasPrefix("s1.zip is damaged: ") == true)
    let export = try course.grades().commaSeparated()
    #expect(export.text.hasSuffix("s1,Ana,,,,\r\n"))
    #expect(export.warnings.joined().contains("held"))
    #expect(
      try course.gradebook.acceptHolds(student: "s1", in: Scope(week: "week1"), reason: "asked twice") == 1)
    try course.grade()
    #expect(try course.points() == ["s1": "0"])

    let replaced = try graded([1, 2, 3])
    try replaced.remove("s1.zip")
    try replaced.handIn("s1-week1.zip", at: "2020-12-20 10:00")
    try replaced.grade()
    #expect(try replaced.points() == ["s1": "100"])
  }

  @Test func `Inner archives are opened one level deep, within the limits of the whole`() throws {
    let once = HandMadeArchive.zip([Self.work])
    let twice = HandMadeArchive.zip([Self.inner("a.zip", once)])
    #expect(
      try refusal([Self.inner("b.zip", twice)])
        == .inArchive(
          "b.zip", .noSources(expected: ["Sources/Raft/", "src/raft/", "internal/raft/"], archive: "a.zip")))
    #expect(try refusal((1...9).map { Self.inner("\($0).zip", once) }) == .tooManyArchives(most: 8))
    let many = HandMadeArchive.zip((1...600).map { ZipEntry("Sources/Raft/\($0).swift") })
    #expect(
      try refusal((1...600).map { ZipEntry("\($0).md") } + [Self.inner("a.zip", many)])
        == .inArchive("a.zip", .tooManyFiles(most: 399)))
    let zeros = HandMadeArchive.zip([Self.work.with { $0.content = [UInt8](repeating: 0, count: 5_000_000) }])
    #expect(try refusal([Self.inner("a.zip", zeros)]) == .inArchive("a.zip", .tooLarge(most: 1_000_000)))
  }
}
