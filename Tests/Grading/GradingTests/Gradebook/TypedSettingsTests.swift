import Foundation
import Intake
import Settings
import Testing
import Weeks

@Suite("Settings as people type them")
struct TypedSettingsTests {
  private static let clean = """
    course: 분산
    time_zone: Asia/Seoul
    grace: 15 min
    percent_a_day: 10
    weeks:
      week1:
        due: 2026-12-20T23:59+09:00
        title: Raft lab

    """

  private func read(_ old: String, _ new: String) throws -> CourseSettings {
    try CourseSettings(Self.clean.replacing(old, with: new), file: "course.yaml", weeks: ["week1"])
  }

  @Test(arguments: [
    "2026-12-20 24:00", "2026.12.20 23:59", "2026년 12월 20일 23:59", "2026. 12. 20. 23:59",
    "2026-12-20 23:59 KST",
    "2026-12-20 11:59 PM", "2026-12-20 23:59:59", "2026/12/20 23:59", "2026-12-20", "20.12.2026 23:59",
    "12/20/2026 11:59pm",
    "Sunday, 20 December 2026, 11:59 PM", "Dec 20th, 2026 at 11:59 p.m.", "2026년 12월 20일(일) 오후 11시 59분",
    "2026-12-20T14:59Z", "2026-12-20 09:59 EST", "2026-12-20 midnight", "일요일, 20 12월 2026, 11:59 PM",
  ])
  func `A due date means what a person reads in it`(due: String) throws {
    #expect(
      try read("2026-12-20T23:59+09:00", due).rules(of: "week1").due?.timeIntervalSince1970 == 1_797_778_799)
  }

  @Test(arguments: [
    ("2026-12-20 9:00", "2026-12-20 09:00"), ("2027-3-5 23:59", "2027-03-05 23:59"),
    ("2027-03-05 12:05 AM", "2027-03-05 00:05"),
  ])
  func `Single digits and the hour after midnight`(typed: String, meant: String) throws {
    #expect(TimeWords.text(try TypedDate.parse(typed, in: .gmt), in: .gmt) == meant)
  }

  @Test(arguments: [
    ("15 min", "15 mins"), ("15 min", "15분"), ("15 min", "0.25h"), ("15 min", "14m 60s"),
    ("day: 10", "day: 10%"),
    ("day: 10", "day: 10,0 %"), ("Asia/Seoul", "KST"), ("Asia/Seoul", "Seoul"), ("Asia/Seoul", "asia/seoul"),
    ("Raft lab", "Raft lab   # a comment"),
  ])
  func `Other spellings change nothing`(old: String, new: String) throws {
    #expect(try read(old, new) == read(old, old))
  }

  @Test(arguments: [
    (
      "2026-12-20T23:59+09:00", "03/04/2027",
      ":7: due: \"03/04/2027\" is ambiguous: it can mean March 4 or 3 April"
    ),
    ("2026-12-20T23:59+09:00", "12/20 23:59", "four-digit year"), ("Asia/Seoul", "CST", "is ambiguous"),
    ("day: 10", "day: 0.1", "Write 10% or 0.1%"),
    ("Raft lab", "Lab 1: Raft", "Write: title: \"Lab 1: Raft\""),
  ])
  func `What is ambiguous is refused with its cause`(old: String, new: String, message: String) {
    let error = #expect(throws: SettingsError.self) { try read(old, new) }
    #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
  }

  @Test func `A title that YAML cuts short gets a warning`() throws {
    #expect(try read("Raft lab", "Lab #1 Raft").warnings.joined().contains("title: \"Lab #1 Raft\""))
    #expect(
      try CourseSettings(CourseSettings.example, file: "", weeks: (1...4).map { "week\($0)" }).warnings == [])
  }

  @Test func `A file in another encoding is refused by name`() throws {
    let course = try ClassFolder()
    try course.folder.write("course.yaml", Array("grace: 0\ncourse: ".utf8) + [0xBA, 0xD0, 0xBB, 0xEA])
    let error = #expect(throws: SettingsError.self) {
      try SettingsFile(beside: course.gradebook, weeks: SampleClass.weeks)
    }
    #expect(error?.description.hasSuffix("course.yaml:2: it is not UTF-8 text. Save it as UTF-8") == true)
  }

  @Test func `The file may be UTF-8 or UTF-16 with a byte order mark`() throws {
    let files: [[UInt8]] = [
      Array(("\u{FEFF}" + Self.clean).utf8),
      Array(
        try #require(("\u{FEFF}" + Self.clean.replacing("\n", with: "\r\n")).data(using: .utf16LittleEndian))),
    ]
    for file in files {
      let course = try ClassFolder()
      try course.folder.write("course.yaml", file)
      let settings = try SettingsFile(beside: course.gradebook, weeks: SampleClass.weeks).settings
      #expect(settings.course == "분산")
      #expect(try settings.weeks == read("Raft", "Raft").weeks)
    }
  }
}
