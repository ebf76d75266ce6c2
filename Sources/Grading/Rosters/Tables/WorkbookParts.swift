import Archives
import Foundation
import Platform

/// The files in a workbook's archive. They find each other through relationships, and their names ignore case (ECMA-376, part 2).
struct WorkbookParts {
  /// A link from one part to another.
  struct Relationship {
    let id: String
    /// The last word of its type, such as "styles". The words before it differ between the standard's editions.
    let kind: String
    /// The other part's name.
    let target: String
  }

  private static let maxBytes: Int = 20_000_000

  private var parts: [String: Data] = [:]

  init(_ content: Data) throws(Table.Problem) {
    func problem(_ reason: String) -> Table.Problem {
      Table.Problem(line: nil, reason: "the workbook \(reason). Save the roster's sheet as CSV")
    }
    let file: OpenFile
    do { file = try OpenFile(content: content) } catch { throw problem("cannot be read: \(error)") }
    defer { file.close() }
    var room = Self.maxBytes
    do throws(ZipArchive.Problem) {
      var archive = try ZipArchive(file, maxEntries: 1_000)
      for entry in archive.entries {
        room -= entry.size
        guard room >= 0 else { break }
        let name = String(decoding: entry.name, as: UTF8.self).replacing("\\", with: "/")
        parts[Self.name(of: name.lowercased(), from: [])] = try archive.content(of: entry, named: "a part")
      }
    } catch {
      switch error {
      case .unreadable(let cause): throw problem("cannot be read: \(cause)")
      case .damaged(let what): throw problem("is damaged: \(what.english)")
      case .unsupported(let what, _): throw problem(what.english)
      case .tooManyEntries(let most): throw problem("contains more than \(most.grouped) files")
      }
    }
    guard room >= 0 else { throw problem("contains more than \(Self.maxBytes.megabytes)") }
  }

  subscript(name: String) -> Data? {
    parts[name.lowercased()] ?? name.removingPercentEncoding.flatMap { parts[$0.lowercased()] }
  }

  /// The name of the part that lists the sheets.
  func mainName() throws(Table.Problem) -> String {
    var name = "xl/workbook.xml"
    try XMLWalk.read(self["[Content_Types].xml"] ?? Data()) { _, attributes, _ in
      guard attributes["ContentType"]?.hasSuffix(".main+xml") == true, let part = attributes["PartName"]
      else { return }
      name = Self.name(of: part, from: [])
    }
    return name
  }

  /// The links from a part.
  func relationships(of name: String) throws(Table.Problem) -> [Relationship] {
    var folder = name.split(separator: "/")
    let file = folder.popLast() ?? ""
    var found: [Relationship] = []
    let list = (folder + ["_rels", file + ".rels"]).joined(separator: "/")
    try XMLWalk.read(self[list] ?? Data()) { _, attributes, _ in
      guard let id = attributes["Id"], let target = attributes["Target"] else { return }
      let kind = attributes["Type"]?.split(separator: "/").last ?? ""
      found.append(Relationship(id: id, kind: String(kind), target: Self.name(of: target, from: folder)))
    }
    return found
  }

  private static func name(of target: String, from folder: [Substring]) -> String {
    var path = target.hasPrefix("/") ? [] : folder
    for step in target.split(separator: "/") where step != "." {
      if step == ".." { _ = path.popLast() } else { path.append(step) }
    }
    return path.joined(separator: "/")
  }
}
