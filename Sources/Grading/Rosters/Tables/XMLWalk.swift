import Foundation
import FoundationXML
import Platform

/// Reports each element of an XML document when it ends.
final class XMLWalk: NSObject, XMLParserDelegate {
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
