import Foundation
import Platform

/// The first visible sheet of an xlsx workbook (ECMA-376), as the values that its cells show or store.
struct Workbook {
  private(set) var rows: [Table.Row] = []
  let sheetName: String
  let sheetCount: Int
  let epoch: WorkbookEpoch

  private static let notWorkbook = Table.Problem(
    line: nil, reason: "it is a zip file, but not an xlsx workbook. Save it as .xlsx or CSV")

  init(_ file: Data) throws(Table.Problem) {
    let parts = try WorkbookParts(file)
    let main = try parts.mainName()
    var sheets: [[String: String]] = []
    var epoch = WorkbookEpoch.from1900
    try XMLWalk.read(parts[main] ?? Data()) { name, attributes, _ in
      if name == "sheet", attributes["state"] ?? "visible" == "visible" { sheets.append(attributes) }
      if name == "workbookPr", ["1", "true"].contains(attributes["date1904"]) { epoch = .from1904 }
    }
    self.epoch = epoch
    guard let sheet = sheets.first else { throw Self.notWorkbook }
    sheetName = sheet["name"] ?? ""
    sheetCount = sheets.count
    let links = try parts.relationships(of: main)
    let sheetID = sheet.first { $0.key.hasSuffix(":id") }?.value
    guard let cells = links.first(where: { $0.id == sheetID }).flatMap({ parts[$0.target] }) else {
      throw Self.notWorkbook
    }
    func part(_ kind: String) -> Data? { parts[links.first { $0.kind == kind }?.target ?? "xl/\(kind).xml"] }
    try readRows(
      cells, strings: Self.sharedStrings(part("sharedStrings")),
      formats: NumberFormat.all(inStyles: part("styles") ?? Data()))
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

  private mutating func readRows(_ sheet: Data, strings: [String], formats: [NumberFormat]) throws(Table
    .Problem)
  {
    var rows: [Table.Row] = []
    var cells: [String] = []
    var value = ""
    var nextColumn = 0
    var size = 0
    var merged: [MergedRange] = []
    let epoch = epoch
    try XMLWalk.read(sheet) { (name, attributes, text) throws(Table.Problem) in
      switch name {
      case "v", "t": value += text
      case "c":
        let column = attributes["r"].flatMap(Self.column) ?? nextColumn
        nextColumn = column + 1
        let format = attributes["s"].flatMap { Int($0) }.flatMap {
          formats.indices.contains($0) ? formats[$0] : nil
        }
        let isMissingText = attributes["t"] == "s" && Int(value).map(strings.indices.contains) == false
        guard !isMissingText else { throw XMLWalk.damaged }
        let number = attributes["t"] ?? "n" == "n" ? Double(value) : nil
        let text =
          number.flatMap { format?.text(of: $0, epoch: epoch) }
          ?? Self.unescaped(Self.text(of: value, type: attributes["t"], strings: strings))
        value = ""
        guard !text.isEmpty, column >= cells.count else { return }
        guard column < Table.maxColumns else { throw Table.tooManyColumns }
        // Shared strings and skipped cells make the table larger than its file.
        size += text.utf8.count + column - cells.count
        guard size <= Table.maxBytes else { throw Table.tooLarge }
        cells += Array(repeating: "", count: column - cells.count) + [text]
      case "mergeCell":
        guard let range = attributes["ref"].flatMap(MergedRange.init) else { throw XMLWalk.damaged }
        merged.append(range)
      case "row":
        let line = attributes["r"].flatMap { Int($0) } ?? rows.count + 1
        if !cells.joined().allSatisfy(\.isWhitespace) { rows.append(Table.Row(line: line, cells: cells)) }
        guard rows.count <= Table.maxRows else { throw Table.tooManyRows }
        (cells, nextColumn) = ([], 0)
      default: break
      }
    }
    self.rows = try MergedRange.filling(rows, in: merged)
  }

  private static func text(of value: String, type: String?, strings: [String]) -> String {
    switch type {
    case "s": Int(value).flatMap { strings.indices.contains($0) ? strings[$0] : nil } ?? ""
    // A long id may be stored as 2.02612345678E+11, with all its digits.
    case "n", nil: Double(value).flatMap { abs($0) < 1e15 ? NumberFormat.decimal($0) : nil } ?? value
    default: value
    }
  }

  /// A workbook writes a control character as "_x000D_".
  private static func unescaped(_ text: String) -> String {
    guard text.contains("_x") else { return text }
    return text.replacing(/_x([0-9A-Fa-f]{4})_/) { match in
      UInt32(match.1, radix: 16).flatMap(Unicode.Scalar.init).map(String.init) ?? String(match.0)
    }
  }

  /// The zero-based column of a reference such as "AB12".
  static func column(of reference: String) -> Int? {
    let letters = reference.utf8.prefix { (UInt8(ascii: "A")...UInt8(ascii: "Z")).contains($0) }.prefix(4)
    return letters.isEmpty ? nil : letters.reduce(0) { $0 * 26 + Int($1 - UInt8(ascii: "A")) + 1 } - 1
  }
}
