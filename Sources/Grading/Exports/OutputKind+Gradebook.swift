import Foundation
import Platform
import Rosters

/// The gradebook's outputs, apart from its pages.
extension OutputKind {
  /// An export in any format.
  package static let export: OutputKind = content { old in
    guard old.starts(with: "{".utf8) else { return isExportedTable(old) }
    let document = (try? JSONSerialization.jsonObject(with: old)) as? [String: Any] ?? [:]
    return jsonKeys.contains { $0.isSubset(of: document.keys) }
  }

  /// A student's feedback as Markdown. `lab` chooses the name of such a file.
  static let markdown: OutputKind = start { $0.hasPrefix("# ") }

  private static let tableHeaders: [[String]] = [
    ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"], ["ID number", "Full name", "Email address"],
    ["assignment", "duedate"], ["Identifier"], ["식별자"],
  ]
  /// The keys of the class's document, of Gradescope's result, and of Autolab's.
  private static let jsonKeys: [Set<String>] = [["schema", "students"], ["score"], ["scores"]]

  private static func isExportedTable(_ content: Data) -> Bool {
    guard let header = try? Table(content).rows.first?.cells else { return false }
    return (header.first == "id" && header.last == "total")
      || tableHeaders.contains { header.starts(with: $0) }
  }
}
