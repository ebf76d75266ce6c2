import Foundation
import GradebookDatabase
import Rosters
import Testing

@Suite("Rosters as people save them")
struct RosterTests {
  private static let rows = "20260001,김하늘,haneul@example.edu,A\n00260004,이바다,bada@example.edu,B\n"
  private static let clean = "id,name,email,section\n" + rows
  private static let expected = [
    Student(id: "20260001", name: "김하늘", email: "haneul@example.edu", section: "A"),
    Student(id: "00260004", name: "이바다", email: "bada@example.edu", section: "B"),
  ]

  private static let cp949: [UInt8] =
    Array("id,name,email,section\n20260001,".utf8) + [0xB1, 0xE8, 0xC7, 0xCF, 0xB4, 0xC3]
    + Array(",haneul@example.edu,A\n00260004,".utf8) + [0xC0, 0xCC, 0xB9, 0xD9, 0xB4, 0xD9]
    + Array(",bada@example.edu,B\n".utf8)

  private static func workbook(rows: String? = nil) -> [UInt8] {
    func inline(_ cell: String, _ text: String) -> String {
      "<c r='\(cell)' t='inlineStr'><is><t>\(text)</t></is></c>"
    }
    let sheet =
      "<row r='2'><c r='B2' t='s'><v>0</v></c>\(inline("C2", "이름"))\(inline("E2", "E-mail"))\(inline("F2", "분반"))</row>"
      + "<row r='3'><c r='B3'><v>2.0260001E7</v></c><c r='C3' t='s'><v>1</v></c>\(inline("E3", "haneul@example.edu"))\(inline("F3", "A"))</row>"
      + "<row r='4'>\(inline("B4", "00260004"))\(inline("C4", "이바다"))\(inline("E4", "bada@example.edu"))\(inline("F4", "B"))</row>"
    return HandMadeArchive.zip(
      [
        ZipEntry(
          "xl/workbook.xml",
          "<workbook xmlns:r='r'><sheets><sheet name='x' state='hidden' r:id='a'/><sheet name='반' r:id='b'/></sheets></workbook>"
        ),
        ZipEntry(
          "xl/_rels/workbook.xml.rels",
          "<Relationships><Relationship Id='b' Target='worksheets/sheet2.xml'/></Relationships>"),
        ZipEntry(
          "xl/sharedStrings.xml",
          "<sst><si><t>학번</t></si><si><r><t>김</t></r><r><t>하늘</t></r><rPh><t>kim</t></rPh></si></sst>"),
        ZipEntry(
          "xl/worksheets/sheet2.xml", "<worksheet><sheetData>\(rows ?? sheet)</sheetData></worksheet>"),
      ].map { $0.with { $0.isCompressed = false } })
  }

  private static let encoded: [[UInt8]] = [
    workbook(),
    [0xFF, 0xFE] + clean.replacing(",", with: "\t").utf16.flatMap { [UInt8($0 & 255), UInt8($0 >> 8)] },
    [0xFE, 0xFF] + clean.utf16.flatMap { [UInt8($0 >> 8), UInt8($0 & 255)] },
  ]

  /// CP949, Windows-1252, UTF-16 without a mark, UTF-32, and UTF-16 with half a surrogate pair.
  private static let refused: [[UInt8]] = [
    cp949, Array("id,name\n1,Ren".utf8) + [0xE9] + Array("e\n".utf8), "id\n1\n".utf8.flatMap { [$0, 0] },
    [0xFF, 0xFE, 0, 0] + "id\n1\n".utf8.flatMap { [$0, 0, 0, 0] },
    [0xFF, 0xFE] + "id\n1".utf8.flatMap { [$0, 0] } + [0, 0xD8, 0x31, 0],
  ]

  private func read(_ text: String) throws -> Roster { try Roster(Data(text.utf8), name: "r") }

  @Test(arguments: [
    "\u{FEFF}" + clean, clean.replacing("\n", with: "\r"), clean.replacing(",", with: ";"),
    "sep=;\n" + clean.replacing(",", with: ";"), "ID,Name,E-mail,Section\n" + rows,
    "Student ID,Name,Email,Section\n" + rows,
    "학번,이름,이메일,분반\n" + rows, "id,name,이메일,분반\n" + rows, "학 번 (ID),성명,메일,반\n" + rows,
    "2027학년도 1학기 분산시스템 출석부,,,\n\n" + clean, clean + "합계,2명,,\n",
    clean + ",,,\nTotal: 2\nPrinted on 2027-03-02\n",
    clean.replacing("00260004", with: "=\"00260004\""), clean.replacing("20260001", with: "20260001.0"),
    clean.replacing("20260001", with: " \"20,260,001\" "), clean.decomposedStringWithCanonicalMapping,
    clean + clean,
    "```\n" + clean + "```\n",
    "First name,Last name,ID number,Email address,Groups\n하늘,김,20260001,haneul@example.edu,A\n바다,이,00260004,bada@example.edu,B",
  ])
  func `A messy table reads like a clean one`(text: String) throws {
    #expect(try read(text).students == Self.expected)
  }

  @Test(arguments: encoded.indices)
  func `Encodings and workbooks read like UTF-8`(index: Int) throws {
    #expect(try Roster(Data(Self.encoded[index]), name: "r").students == Self.expected)
  }

  @Test(arguments: refused.indices)
  func `No other encoding is guessed`(index: Int) throws {
    let error = #expect(throws: Roster.Trouble.self) {
      try Roster(Data(Self.refused[index]), name: "class.csv")
    }
    #expect(try "\(#require(error))".contains(/^class\.csv.*Save it as UTF-8 .* or as \.xlsx/))
  }

  @Test func `An ignored column is named`() throws {
    #expect(try read("id,name,Major\n1,Renée,CS\n").remarks == ["r: ignored columns: Major"])
  }

  @Test(arguments: [
    (
      "Name,Login ID,SIS ID,Section,Role\n김하늘,haneul,20260001,A,Student\nStaff,t,9,A,Teacher",
      "20260001: 김하늘, A, login haneul"
    ),
    (
      "Student,ID,SIS User ID,SIS Login ID,Section,Raft (4711)\n    Points Possible,,,,,100\n\"김, 하늘\",5101,20260001,haneul,A,\n\"Student, Test\",5999,,abc,A,",
      "20260001: 김하늘, A, canvas 5101, login haneul"
    ),
    ("identifier,github_username,github_id,name\n20260001,sky-dev,1,김하늘", "20260001: 김하늘, github sky-dev"),
    (
      "Identifier,Full name,Email address,Status\nParticipant 77,김하늘,h@example.edu,",
      "h@example.edu: 김하늘, h@example.edu, moodle 77"
    ),
    ("식별자,이름,이메일 주소,상태\n참여자 77,김하늘,h@example.edu,", "h@example.edu: 김하늘, h@example.edu, moodle 77"),
    ("section;Grade;NAME;id\nA;12;Lee, Anna;1", "1: Lee, Anna, A"),
  ])
  func `A platform's export gives its students with their other ids`(text: String, student: String) throws {
    #expect(try read(text).students.map { "\($0.id): \($0.details)" } == [student])
  }

  @Test(arguments: [
    ("id,name\n2.02612E+11,김하늘\n", "r:2: the id 2.02612E+11 is in scientific notation"),
    ("id,name,email,section\n1,Kim, Haneul,h@example.edu,A\n", "r:2: there are 5 cells under 4 headers"),
    ("id,name,email,section\n1,Kim, Haneul,h@example.edu,\n", "r:2: there are 5 cells under 4 headers"),
    ("", "r:1: no row names the columns"), ("1,Anna\n", "the first row has: 1, Anna"),
    ("id,name\n", "it lists no students"),
    ("id,name\nab,a\n\nAB,b\n", "r:4: the id AB already appears in line 2"),
    ("id,name\n,a\n", "r:2: there is no id"),
    ("id,name\n../x,a\n", "cannot be used as a file name"), ("<html><table>", "it is HTML"),
    ("id,name\n1,\"a\nb\"\n2,\"c\n", "r:4: a quote is opened and never closed"),
  ])
  func `An error names the line and the cause`(text: String, message: String) {
    let error = #expect(throws: Roster.Trouble.self) { try read(text) }
    #expect(error?.description.contains(message) == true, "\(error?.description ?? "")")
  }

  @Test func `A table past a limit is refused`() {
    let tables: [(Data, String)] = [
      (Data(repeating: 65, count: 10_000_001), "larger than 10 MB"),
      (Data(("id,name\n" + String(repeating: "1,a\n", count: 20_001)).utf8), "more than 20,000 rows"),
      (Data(Self.workbook(rows: "<row><c r='XFD1'><v>1</v></c></row>")), "more than 2,000 columns"),
    ]
    for (table, message) in tables {
      #expect(
        #expect(throws: Roster.Trouble.self) { try Roster(table, name: "r") }?.description.contains(message)
          == true)
    }
  }

  @Test func `Changed at random, a roster is read or refused`() {
    var mutations = ArchiveMutations(seed: 2, originals: Self.encoded + [Array(Self.clean.utf8)])
    var sheets = ArchiveMutations(
      seed: 3,
      originals: [Array("<row r='1'><c r='A1' t='s'><v>0</v></c></row><row><c><v>12</v></c></row>".utf8)])
    let files =
      (0..<2_000).map { _ in mutations.next() }
      + (0..<500).map { _ in Self.workbook(rows: String(decoding: sheets.next(), as: UTF8.self)) }
    let read = files.compactMap { try? Roster(Data($0), name: "r") }
    #expect(read.count > 50 && read.count < files.count - 50)
    #expect(read.allSatisfy { $0.students.allSatisfy { !$0.id.isEmpty && !$0.id.contains("/") } })
  }
}
