import CExpat
import Foundation
import Platform

/// Reports each element of an XML document when it ends.
final class XMLWalk {
  typealias Visit = (_ name: String, _ attributes: [String: String], _ text: String) throws(Table.Problem) ->
    Void

  private let parser: XML_Parser
  private let visit: Visit
  private var open: [(name: String, attributes: [String: String])] = []
  private var text = ""
  private var problem: Table.Problem?

  static let damaged = Table.Problem(line: nil, reason: "the workbook is damaged. Save it again, or as CSV")

  /// Expat has no limit of its own. A workbook's elements are about ten deep.
  private static let maxDepth: Int = 256

  /// Reads a document. Empty data has no elements.
  static func read(_ document: Data, visit: @escaping Visit) throws(Table.Problem) {
    guard !document.isEmpty else { return }
    // A document type could define entities that expand without bound. No spreadsheet writes one, or UTF-16.
    guard !document.contains(0), document.range(of: Data("<!DOCTYPE".utf8)) == nil,
      let length = Int32(exactly: document.count), let walk = XMLWalk(visit: visit)
    else { throw damaged }
    let status = document.withUnsafeBytes {
      XML_Parse(walk.parser, $0.baseAddress?.assumingMemoryBound(to: CChar.self), length, 1)
    }
    if let problem = walk.problem { throw problem }
    guard status == XML_STATUS_OK else { throw damaged }
  }

  private init?(visit: @escaping Visit) {
    guard let parser = XML_ParserCreate(nil) else { return nil }
    self.parser = parser
    self.visit = visit
    XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
    XML_SetStartElementHandler(parser) { walk, name, attributes in
      guard let name, let attributes else { return }
      XMLWalk.at(walk)?.startElement(String(cString: name), attributes: attributes)
    }
    XML_SetCharacterDataHandler(parser) { walk, start, count in
      let bytes = UnsafeRawBufferPointer(start: start, count: Int(count))
      XMLWalk.at(walk)?.text += String(decoding: bytes, as: UTF8.self)
    }
    XML_SetEndElementHandler(parser) { walk, _ in XMLWalk.at(walk)?.endElement() }
  }

  deinit { XML_ParserFree(parser) }

  private static func at(_ address: UnsafeMutableRawPointer?) -> XMLWalk? {
    address.map { Unmanaged.fromOpaque($0).takeUnretainedValue() }
  }

  /// The list has names and values in turn, and ends with a null pointer.
  private func startElement(_ name: String, attributes list: UnsafePointer<UnsafePointer<CChar>?>) {
    var attributes: [String: String] = [:]
    var pair = list
    while let key = pair[0], let value = pair[1] {
      attributes[String(cString: key)] = String(cString: value)
      pair += 2
    }
    open.append((String(name.split(separator: ":").last ?? ""), attributes))
    text = ""
    if open.count > Self.maxDepth { XML_StopParser(parser, 0) }
  }

  private func endElement() {
    // "rPh" holds the pronunciation of a cell, not its text.
    guard let element = open.popLast(), open.last?.name != "rPh", problem == nil else { return }
    do { try visit(element.name, element.attributes, text) } catch {
      problem = error
      XML_StopParser(parser, 0)
    }
  }
}
