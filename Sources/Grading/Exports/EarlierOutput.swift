import Foundation
import Platform
import Rosters

/// Recognizes the gradebook's outputs by their content.
enum EarlierOutput {
  private static let tableHeaders: [[String]] = [
    ["Student", "ID", "SIS User ID", "SIS Login ID", "Section"], ["ID number", "Full name", "Email address"],
    ["assignment", "duedate"], ["Identifier"], ["식별자"],
  ]
  /// The keys of the class's document, of Gradescope's result, and of Autolab's.
  private static let jsonKeys: [Set<String>] = [["schema", "students"], ["score"], ["scores"]]

  /// Whether a path has nothing, an empty file, or the same kind of output: a page, Markdown, a zip file, or an export in any format.
  static func at(_ path: String, mayBeReplacedBy new: Data) -> Bool {
    if new.starts(with: "<".utf8) { return OutputKind.page.mayReplace(path) }
    guard let target = FileSystem.realPath(path) else { return true }
    guard (try? FileStatus(atPath: target))?.isRegularFile == true,
      let old = try? Data(contentsOf: URL(fileURLWithPath: target), options: .alwaysMapped)
    else { return false }
    if old.isEmpty { return true }
    for signature in ["PK\u{3}\u{4}", "# "] where new.starts(with: signature.utf8) {
      return old.starts(with: signature.utf8)
    }
    guard old.starts(with: "{".utf8) else { return isExportedTable(old) }
    let document = (try? JSONSerialization.jsonObject(with: old)) as? [String: Any] ?? [:]
    return jsonKeys.contains { $0.isSubset(of: document.keys) }
  }

  static func isExportedTable(_ content: Data) -> Bool {
    guard let header = try? Table(content).rows.first?.cells else { return false }
    return (header.first == "id" && header.last == "total")
      || tableHeaders.contains { header.starts(with: $0) }
  }
}
