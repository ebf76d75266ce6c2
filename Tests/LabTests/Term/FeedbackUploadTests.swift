import Foundation
import Submissions
import TestSupport
import Testing

/// The zips are read back by each platform's rule for file names.
struct FeedbackUploadTests {
  private func entries(of name: String, in term: Term) throws -> [String: Data] {
    try SubmissionReader().read(term.path(name)).files
  }

  @Test func `Moodle's zip has each student's participant number in this assignment`() throws {
    // The roster's numbers are from another assignment.
    let term = try Term(
      roster: "Identifier,Full name,ID number\nParticipant 2,Ana Lee,a_1\nParticipant 1,Bo Kim,b_2\n")
    try term.upload("in/Ana Lee_71_assignsubmission_file/w.tar.gz")
    try term.grade("in", for: "week1-1A", received: "2020-09-01")
    func pages() throws -> [String: String] {
      let pairs = try entries(of: "m.zip", in: term).map { name, content in
        let parts = name.split(separator: "_", maxSplits: 4)
        #expect(parts[2...] == ["assignsubmission", "file", "feedback.html"])
        return (String(parts[1]), String(decoding: content, as: UTF8.self))
      }
      return Dictionary(uniqueKeysWithValues: pairs)
    }
    let command = "gradebook --feedback m.zip --upload moodle --assignment 1A"
    #expect(try term.lab(command).contains(/Left out: b_2.*--worksheet/))
    #expect(try pages().mapValues { $0.contains("Ana Lee") } == ["71": true])
    try term.write(
      "Identifier,Full name,Grade,Last modified (grade)\nParticipant 71,Ana Lee,,-\nParticipant 72,Bo Kim,,-\n",
      to: "ws.csv")
    try term.lab(command + " --worksheet ws.csv")
    #expect(try pages().mapValues { $0.contains("Bo Kim") } == ["71": false, "72": true])
  }

  /// The uploads are those of two members, of one member, of a group, and of a group whose members are graded individually.
  @Test(arguments: [
    (["leeana_5101_901", "kimbo_5102_902"], ["5101": "15 of", "5102": "12 of"], [String]()),
    (["leeana_5101_901"], ["5101": "15 of"], ["bo"]),
    (["red_5102_901"], ["5102": "the team"], ["ana", "bo"]),
    (["leeana_5101_901", "kimbo_5102_901"], ["510": "the team"], ["ana", "bo"]),
  ])
  func `Team members with different grades each get a page, which no teammate sees`(
    uploads: [String], expected: [String: String], byHand: [String]
  ) throws {
    let term = try Term(
      settings: "teams: yes\n" + Term.deadlines,
      roster: "id,name,canvas_user_id,team\nana,Ana Lee,5101,red\nbo,Bo Kim,5102,red\n")
    for name in uploads { try term.upload("in/\(name)_w.tar.gz") }
    try term.grade("in", for: "week1-1A")
    try term.lab("gradebook adjust bo 1A -3 --reason secret")
    try term.lab("gradebook --feedback c.zip --upload canvas --assignment 1A")
    let files = try entries(of: "c.zip", in: term)
    #expect(files.count == expected.count)
    for (user, words) in expected {
      let inner = try #require(files.first { $0.key.hasPrefix("feedback_" + user) }).value
      let page = String(
        decoding: try #require(SubmissionReader().read(archive: inner).files.values.first), as: UTF8.self)
      #expect(page.contains(words) && page.contains("secret") == (words == "12 of"))
    }
    #expect(((try? term.files(in: "c-by-hand")) ?? []) == byHand.map { "\($0)-week1-1A.html" })
  }

  @Test func `Canvas's zip names the newest attachment, and has an archive of its format`() throws {
    let term = try Term(roster: "id,name,canvas_user_id\n1,Ana Lee,5101\n2,Bo Kim,5102\n3,Cy Park,5103\n")
    // The same code twice is one submission, but two attachments.
    for name in ["one/leeana_5101_901_w.tar.gz", "two/leeana_5101_905_w.tar-1.gz"] {
      try term.upload(name)
      try term.grade(String(name.prefix(3)), for: "week1-1A")
    }
    // Bo's work came from Cy's account, so Cy would see the comment.
    try term.upload("three/parkcy_5103_906_w.tar.gz", "1A")
    try term.lab("gradebook assign three/parkcy_5103_906_w.tar.gz 2 --assignment 1A")
    try term.grade("three", for: "week1-1A")
    #expect(
      try term.lab("gradebook --feedback c.zip --upload canvas --assignment 1A").contains(
        /Left out: [23], [23]/))
    let files = try entries(of: "c.zip", in: term)
    #expect(
      files.keys.map { $0.split(separator: "_").filter { $0.allSatisfy(\.isNumber) } } == [["5101", "905"]])
    let inner = try #require(files.values.first)
    #expect(inner.starts(with: [0x1F, 0x8B]))
    let page = try #require(SubmissionReader().read(archive: inner).files["feedback-week1-1A/feedback.html"])
    #expect(String(decoding: page, as: UTF8.self).contains("15 of 15 points"))
    try term.lab(
      "gradebook --feedback one/leeana_5101_901_w.tar.gz --upload canvas --assignment 1A", status: 64)
  }
}
