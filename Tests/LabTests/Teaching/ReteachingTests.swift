import Checkers
import Curriculum
import TestSupport
import Testing
import Weeks

struct ReteachingTests {
  @Test func `Requirements are ranked by students per assignment, and examples name nobody`() throws {
    let all = Suites.week1.requirements
    let common = try #require(all.last)
    let rare = try #require(all.first { $0.title != common.title })
    let term = try Term()
    try term.submit("dee", "1D!\(rare.id) replaced", at: "2020-09-10 10:00")
    try term.submit("dee", at: "2020-09-11 10:00")
    try term.submit(
      "cy", "1A!\(rare.id) 1D!\(rare.id) 1E!\(rare.id) 1F!\(rare.id) thrice", at: "2020-09-12 10:00")
    try term.submit("ana", "1D!\(common.id) LeeVote", at: "2020-09-12 11:00")
    try term.submit("bo", "1E!\(common.id) <script>", at: "2020-09-12 12:00")
    try term.lab("gradebook --report 'my class.html'")

    #expect(try term.files(in: "my class-examples") == ["week1-1A.html", "week1-1D.html"])
    #expect(try term.read("my class.html").contains("href=\"my%20class-examples/week1-1D.html\""))
    let page = try term.read("my class-examples/week1-1D.html")
    #expect(
      page.matches(of: /<h3>(.*)<\/h3>/).map(\.1) == [
        "2 of 4 students: \(common.title.english)", "1 of 4 students: \(rare.title.english)",
      ])
    #expect(page.contains("saw &lt;script&gt;") && !page.contains(/\b(ana|bo|cy|Lee|Kim|Park)\b/))
  }
}
