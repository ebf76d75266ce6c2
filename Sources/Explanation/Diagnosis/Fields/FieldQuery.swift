import LabKit

/// A field, an element of one or a disk key, as a student names it: `n2.next_index`, `n2.log[3]` or `votes`.
package struct FieldQuery: Sendable, Hashable {
  /// Nil for all nodes.
  package let node: Int?
  /// The keys, joined by dots and without quotes.
  package let name: String

  /// Reads a name; nil if it has no field. An element may be written `[key]` or `.key`, with or without quotes.
  package init?(_ text: String) {
    let dotted = Self.plain(text).replacing(/[\[{]/, with: ".").filter { !"]}".contains($0) }
    var parts = dotted.split(separator: ".")
    node = parts.first?.wholeMatch(of: /[nN]([0-9]{1,4})/).flatMap { Int($0.1) }
    if node != nil { parts.removeFirst() }
    if parts.first == "self" { parts.removeFirst() }
    guard !parts.isEmpty else { return nil }
    name = parts.joined(separator: ".")
  }

  /// The query for one node's part, if a shell needs no quotes around it.
  package init?(node: Int, keys: [String]) {
    let name = keys.map(Self.plain).joined(separator: ".")
    guard name.wholeMatch(of: /[A-Za-z0-9_\/:.-]+/) != nil else { return nil }
    self.init("n\(node).\(name)")
  }

  /// As it is typed.
  package var text: String { node.map { "n\($0).\(name)" } ?? name }

  /// Whether these keys end with the name, or with `isAnchored`, are the name.
  func names(_ keys: some Collection<String>, isAnchored: Bool) -> Bool {
    guard let last = keys.suffix(1).first, name.hasSuffix(Self.plain(last)) else { return false }
    let plain = keys.map(Self.plain)
    return plain.indices.prefix(isAnchored ? 1 : plain.count).contains {
      plain[$0...].joined(separator: ".") == name
    }
  }

  private static func plain(_ text: String) -> String { text.filter { !"'\" ".contains($0) } }
}
