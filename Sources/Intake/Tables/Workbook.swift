import Foundation
import FoundationXML
import Submissions

/// The first visible sheet of an xlsx workbook (ECMA-376), as the values that its cells show or store.
struct Workbook {
  private(set) var rows: [Table.Row] = []
  let sheetName: String
  let sheetCount: Int

  private static let notWorkbook = Table.Problem(
    line: nil, reason: "it is a zip file, but not an xlsx workbook. Save it as .xlsx or CSV")

  init(_ file: Data) throws(Table.Problem) {
    let parts: [String: Data]
    do { parts = try SubmissionReader().read(archive: file).files } catch {
      let reason = "\(error)".components(separatedBy: ". ")[0]
      throw Table.Problem(line: nil, reason: "the workbook \(reason). Save the roster's sheet as CSV")
    }
    var sheets: [[String: String]] = []
    try XMLWalk.read(parts["xl/workbook.xml"] ?? Data()) { name, attributes, _ in
      if name == "sheet", attributes["state"] ?? "visible" == "visible" { sheets.append(attributes) }
    }
    guard let sheet = sheets.first else { throw Self.notWorkbook }
    sheetName = sheet["name"] ?? ""
    sheetCount = sheets.count
    let relationship = sheet.first { $0.key.hasSuffix(":id") }?.value
    var target = ""
    try XMLWalk.read(parts["xl/_rels/workbook.xml.rels"] ?? Data()) { _, attributes, _ in
      if let id = attributes["Id"], id == relationship { target = attributes["Target"] ?? "" }
    }
    guard let cells = parts[target.hasPrefix("/") ? String(target.dropFirst()) : "xl/" + target] else {
      throw Self.notWorkbook
    }
    try readRows(cells, strings: Self.sharedStrings(parts["xl/sharedStrings.xml"]))
  }

  private static func sharedStrings(_ part: Data?) throws(Table.Problem) -> [String] {
    var strings: [String] = []
    var current = ""
    try XMLWalk.read(part ?? Data()) { name, _, text in
      if name == "t" { current += text }
      guard name == "si" else { return }
      strings.append(current)
      current = ""
    }
    return strings
  }

  private mutating func readRows(_ sheet: Data, strings: [String]) throws(Table.Problem) {
    var rows: [Table.Row] = []
    var cells: [String] = []
    var value = ""
    var nextColumn = 0
    var size = 0
    try XMLWalk.read(sheet) { (name, attributes, text) throws(Table.Problem) in
      switch name {
      case "v", "t": value += text
      case "c":
        let column = attributes["r"].flatMap(Self.column) ?? nextColumn
        nextColumn = column + 1
        let text = Self.text(of: value, type: attributes["t"], strings: strings)
        value = ""
        guard !text.isEmpty, column >= cells.count else { return }
        guard column < Table.maxColumns else { throw Table.tooManyColumns }
        // Shared strings and skipped cells make the table larger than its file.
        size += text.utf8.count + column - cells.count
        guard size <= Table.maxBytes else { throw Table.tooLarge }
        cells += Array(repeating: "", count: column - cells.count) + [text]
      case "row":
        let line = attributes["r"].flatMap { Int($0) } ?? rows.count + 1
        if !cells.joined().allSatisfy(\.isWhitespace) { rows.append(Table.Row(line: line, cells: cells)) }
        guard rows.count <= Table.maxRows else { throw Table.tooManyRows }
        (cells, nextColumn) = ([], 0)
      default: break
      }
    }
    self.rows = rows
  }

  private static func text(of value: String, type: String?, strings: [String]) -> String {
    switch type {
    case "s": Int(value).flatMap { strings.indices.contains($0) ? strings[$0] : nil } ?? ""
    // A long id may be stored as 2.02612345678E+11, with all its digits.
    case "n", nil: Double(value).flatMap { abs($0) < 1e15 ? Int(exactly: $0) : nil }.map(String.init) ?? value
    default: value
    }
  }

  /// The zero-based column of a reference such as "AB12".
  private static func column(of reference: String) -> Int? {
    let letters = reference.utf8.prefix { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) }.prefix(4)
    return letters.isEmpty ? nil : letters.reduce(0) { $0 * 26 + Int($1 - UInt8(ascii: "A")) + 1 } - 1
  }
}

/// Reports each element of an XML document when it ends.
private final class XMLWalk: NSObject, XMLParserDelegate {
  typealias Visit = (_ name: String, _ attributes: [String: String], _ text: String) throws(Table.Problem) ->
    Void

  private var visit: Visit?
  private var open: [(name: String, attributes: [String: String])] = []
  private var text = ""
  private var problem: Table.Problem?

  /// Reads a document. Empty data has no elements.
  static func read(_ document: Data, visit: @escaping Visit) throws(Table.Problem) {
    guard !document.isEmpty else { return }
    let damaged = Table.Problem(line: nil, reason: "the workbook is damaged. Save it again, or as CSV")
    // A document type could define entities that expand without bound. No spreadsheet writes one, or UTF-16.
    guard !document.contains(0), document.range(of: Data("<!DOCTYPE".utf8)) == nil else { throw damaged }
    let walk = XMLWalk()
    walk.visit = visit
    let parser = XMLParser(data: document)
    parser.delegate = walk
    let isRead = parser.parse()
    if let problem = walk.problem { throw problem }
    guard isRead, parser.parserError == nil, walk.open.isEmpty else { throw damaged }
  }

  func parser(
    _ parser: XMLParser, didStartElement elementName: String, namespaceURI: String?, qualifiedName: String?,
    attributes: [String: String]
  ) {
    open.append((String(elementName.split(separator: ":").last ?? ""), attributes))
    text = ""
  }

  func parser(_ parser: XMLParser, foundCharacters string: String) { text += string }

  func parser(
    _ parser: XMLParser, didEndElement elementName: String, namespaceURI: String?, qualifiedName: String?
  ) {
    // "rPh" holds the pronunciation of a cell, not its text.
    guard let element = open.popLast(), open.last?.name != "rPh", problem == nil else { return }
    do { try visit?(element.name, element.attributes, text) } catch {
      problem = error
      parser.abortParsing()
    }
  }
}
