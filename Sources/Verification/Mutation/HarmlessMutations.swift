import Foundation
import Platform

/// The generated mutants that are known to break no requirement, each with the reason.
///
/// The file has one row per mutant, with four tab-separated columns: file, operator, line and reason.
package struct HarmlessMutations {
  private var reasons: [String: String] = [:]

  /// Reads the list. A missing file is an empty list.
  package init(file: URL) throws {
    guard FileManager.default.fileExists(atPath: file.path) else { return }
    let text = try String(contentsOf: file, encoding: .utf8)
    let rows = text.trimmingPrefix("\u{FEFF}").split(
      omittingEmptySubsequences: false, whereSeparator: \.isNewline)
    for (index, row) in rows.enumerated() where !row.allSatisfy(\.isWhitespace) {
      let columns = row.split(separator: "\t").map { $0.trimmingCharacters(in: .whitespaces) }.filter {
        !$0.isEmpty
      }
      guard columns.count == 4 else {
        throw LabError(
          "\(file.path):\(index + 1): a row needs four tab-separated columns: file, operator, line and reason"
        )
      }
      reasons[columns.prefix(3).joined(separator: "\t")] = columns[3]
    }
  }

  /// Why a mutation is harmless; nil if it is not listed.
  package func reason(for mutation: Mutation) -> String? { reasons[mutation.key] }
}
