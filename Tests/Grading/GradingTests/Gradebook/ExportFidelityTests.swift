import Exports
import Foundation
import Testing

@Suite("What exports keep and leave empty")
struct ExportFidelityTests {
  @Test func `A week that was never graded has no points in any table`() throws {
    let grades = try ClassFolder(roster: "id,name\ns1,Ana\n").grades()
    for export in [grades.commaSeparated(), grades.nbgrader()] {
      #expect(try !commaSeparatedRows(export.text).joined().contains("0.00"))
      #expect(
        export.warnings.first
          == "week1 is past its due date, but was never graded.")
    }
    #expect(throws: (any Error).self) { try grades.withoutEmptyCells(hasExcuses: true) { $0.name } }
  }

  @Test func `Only the plain table has a byte order mark`() throws {
    let grades = try SampleClass.grades(SampleClass.gradebook())
    #expect(grades.commaSeparated().text.utf8.starts(with: [0xEF, 0xBB, 0xBF]))
    #expect(grades.nbgrader().text.utf8.starts(with: "assignment".utf8))
  }

  @Test(arguments: [
    "Identifier,Full name,Grade,Last modified (grade),Feedback comments", "식별자,이름,성적,최종 수정 (성적),피드백",
  ])
  func `A worksheet's other cells come back unchanged`(header: String) throws {
    let sheet = header + "\nParticipant 11,Ana Lee,,-,\"- good log \"\n"
    let export = try MoodleWorksheet(Data(sheet.utf8), name: "sheet.csv")
      .filled(with: SampleClass.grades(SampleClass.gradebook()), item: SampleClass.week1)
    #expect(
      try commaSeparatedRows(export.text)[1] == ["Participant 11", "Ana Lee", "19.50", "-", "- good log "])
  }

  @Test(arguments: [
    ("guard let x else { return }", "guard let x = x else { return }"),
    ("if let a, f(b, c), var d {}", "if let a = a, f(b, c), var d = d {}"),
    ("if xs.contains { $0 > 1 }, let a {}", "if xs.contains { $0 > 1 }, let a = a {}"),
    ("let a = if b { 1 } else if c { 2 } else { 3 }", "let a = { if b { 1 } else if c { 2 } else { 3 } }()"),
    ("return switch a { case .b: \"\\(c)\" }", "return { switch a { case .b: \"\\(c)\" } }()"),
    ("func f(a: any P) throws(E) {}", "func f(a: P) throws {}"),
    ("return\nif a {}", nil), ("if case .a(let b) = c, let d = e {}", nil),
    ("// if let a {\nf(\"guard let x else\", any)", nil),
  ])
  func `JPlag's copy has no syntax that is newer than its grammar`(source: String, expected: String?) {
    #expect(
      String(decoding: OlderSwiftSyntax.rewrite(Data(source.utf8)), as: UTF8.self) == expected ?? source)
  }
}
