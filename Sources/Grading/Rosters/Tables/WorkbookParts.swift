import Foundation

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

  private let parts: [String: Data]

  init(_ files: [String: Data]) {
    parts = Dictionary(files.sorted { $0.key < $1.key }.map { ($0.key.lowercased(), $0.value) }) { $1 }
  }

  subscript(name: String) -> Data? {
    parts[name.lowercased()] ?? name.removingPercentEncoding.flatMap { parts[$0.lowercased()] }
  }

  /// The name of the part that lists the sheets. `_rels/.rels` has it too, but the archive's reader skips hidden files.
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
