import Archives
import Foundation
import GradebookDatabase
import Intake
import Localization
import Rosters
import Settings
import Submissions
import Testing

struct WorkbookFormatTests {
  /// A header and one row, whose cells are numbers with a format's code or a built-in format's id.
  private func workbook(
    _ header: [String], _ cells: [(value: String, format: String)], is1904: Bool = false,
    moreSheets: String = "", moreRows: String = ""
  ) throws -> Data {
    let formats = cells.enumerated().map { "<numFmt numFmtId='\(164 + $0)' formatCode='\($1.format)'/>" }
    let styles = cells.enumerated().map {
      "<xf numFmtId='\($1.format.hasPrefix("id") ? $1.format.dropFirst(2) : "\(164 + $0)")'/>"
    }
    let parts = [
      "workbook.xml":
        "<workbook xmlns:r='r'><workbookPr date1904='\(is1904)'/><sheet name='a' r:id='1'/>\(moreSheets)</workbook>",
      "_rels/workbook.xml.rels": "<all><Relationship Id='1' Target='sheet.xml'/></all>",
      "styles.xml":
        "<all>\(formats.joined())<cellStyleXfs><xf numFmtId='14'/></cellStyleXfs><cellXfs>\(styles.joined())</cellXfs></all>",
      "sheet.xml": "<all><row>\(header.map { "<c t='inlineStr'><t>\($0)</t></c>" }.joined())</row><row>"
        + cells.enumerated().map { "<c s='\($0)'><v>\($1.value)</v></c>" }.joined()
        + "</row>\(moreRows)</all>",
    ]
    var zip = ZipWriter()
    for (name, text) in parts { try zip.add("xl/" + name, Data(text.utf8)) }
    return zip.finished()
  }

  @Test(arguments: [
    (["44839.3958333333"], ["yyyy-mm-dd hh:mm"], true, "09:30"),
    (["44839.3958333333"], ["General"], true, "09:30"),
    (["46301"], ["yyyy\\-mm\\-dd"], false, "23:59"), (["46301"], ["id14"], false, "23:59"),
    (["46301"], ["id0"], false, "23:59"),
    (["46301"], ["id22"], false, "00:00"), (["46301.3958333333"], ["[$-409]d-mmm;@"], false, "09:30"),
    (["46301", "0.3958333333333333"], ["yyyy-mm-dd", "hh:mm"], false, "09:30"),
    (["44839", "0.3958333333333333"], ["id14", "id20"], true, "09:30"),
    (["46301", "0.3958333333333333"], ["id0", "id0"], false, "09:30"),
  ])
  func `A time is read as the workbook means it`(
    values: [String], formats: [String], is1904: Bool, clock: String
  ) throws {
    let file = try workbook(
      ["id"] + ["date", "time"].prefix(values.count), [("1", "id0")] + zip(values, formats).map { ($0, $1) },
      is1904: is1904)
    let course = try ClassFolder(roster: "id,name\n1,Ana Lee\n")
    try course.handIn("1.zip")
    try course.grade(table: file)
    let submission = try #require(course.gradebook.submissions(week: "week1").first)
    #expect(ReceivedTime(of: submission).text(in: course.settings.timeZone).english == "2026-10-06 " + clock)
  }

  @Test(arguments: [
    ("42", "00000000", "00000042"), ("20270042", "0000\\-0000", "2027-0042"), ("42", "\"S\"0000", "S0042"),
    ("12345", "000", "12345"),
    ("42", "0.00", "42"), ("42", "0_);[Red](0)", "42"),
  ])
  func `An id is read as it is shown`(value: String, format: String, id: String) throws {
    #expect(try Roster(workbook(["i_x0064_"], [(value, format)]), name: "r.xlsx").students.map(\.id) == [id])
  }

  @Test(arguments: [
    ("0.85", "id9", "85%"), ("0.855", "0.0%", "85.5%"), ("85", "0\\%", "85"), ("1.75E1", "id11", "17.5"),
  ])
  func `A number means what the sheet shows`(value: String, format: String, text: String) throws {
    let file = try workbook(["id", "name"], [("7", "id0"), (value, format)])
    #expect(try Roster(file, name: "r.xlsx").students.map(\.name) == [text])
  }

  @Test func `Each row of a merged range has its value`() throws {
    let rows = "<row><c><v>8</v></c></row><row><c><v>9</v></c></row><mergeCell ref='B2:B3'/>"
    let file = try workbook(["id", "team"], [("7", "id0"), ("1", "id0")], moreRows: rows)
    #expect(try Roster(file, name: "r.xlsx").students.map(\.team) == ["1", "1", ""])
  }

  @Test func `A name loses its colour codes`() throws {
    let file = Data("id,name\n7,\u{1B}[31mAna\u{1B}[0m\u{7}Lee\n".utf8)
    #expect(try Roster(file, name: "r.csv").students.map(\.name) == ["Ana Lee"])
  }

  @Test(arguments: ["&#105;&#x64;", "<![CDATA[i]]>d", "i<!-- remark -->d"])
  func `Text is read in each of XML's spellings`(header: String) throws {
    #expect(try Roster(workbook([header], [("7", "id0")]), name: "r.xlsx").students.map(\.id) == ["7"])
  }

  @Test(arguments: [
    "<open>", "&unknown;", String(repeating: "<a>", count: 300) + String(repeating: "</a>", count: 300),
  ])
  func `Malformed or too deeply nested XML is refused`(text: String) throws {
    let file = try workbook(["id"], [("7", "id0")], moreSheets: text)
    let error = #expect(throws: (any Error).self) { try Roster(file, name: "r.xlsx") }
    #expect("\(try #require(error))".contains("the workbook is damaged"))
  }

  private func relocatedWorkbook(stringsAt path: String, linkedAs target: String) throws -> Data {
    let parts = [
      "[Content_Types].xml": "<all><Override ContentType='sheet.main+xml' PartName='/book/main.xml'/></all>",
      "book/main.xml": "<workbook xmlns:r='r'><sheet name='a' r:id='1'/></workbook>",
      "book/_rels/main.xml.rels":
        "<all><Relationship Id='1' Target='a.xml'/><Relationship Id='2' Type='types/sharedStrings' Target='\(target)'/></all>",
      "book/a.xml": "<all><row><c t='s'><v>0</v></c></row><row><c t='s'><v>1</v></c></row></all>",
      path: "<all><si><t>id</t></si><si><t>ana</t></si></all>",
    ]
    var zip = ZipWriter()
    for (name, text) in parts { try zip.add(name, Data(text.utf8)) }
    return zip.finished()
  }

  @Test(arguments: [
    ("book/Texts.xml", "texts.xml"), ("other/texts.xml", "../other/./texts.xml"),
    ("my texts.xml", "/my%20texts.xml"),
  ])
  func `Parts are found through the relationships`(path: String, target: String) throws {
    let file = try relocatedWorkbook(stringsAt: path, linkedAs: target)
    #expect(try Roster(file, name: "r.xlsx").students.map(\.id) == ["ana"])
  }

  @Test func `Missing texts are not read as empty cells`() throws {
    let file = try relocatedWorkbook(stringsAt: "book/texts.xml", linkedAs: "lost.xml")
    let error = #expect(throws: (any Error).self) { try Roster(file, name: "r.xlsx") }
    #expect("\(try #require(error))".contains("the workbook is damaged"))
  }

  @Test func `A cover sheet is named as the reason for a missing header`() throws {
    let file = try workbook(["Autumn term"], [], moreSheets: "<sheet name='b' r:id='2'/>")
    let error = #expect(throws: (any Error).self) { try Roster(file, name: "r.xlsx") }
    #expect("\(try #require(error))".contains("only the first sheet, \"a\", is read"))
  }
}
