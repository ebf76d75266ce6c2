import CourseFolder
import Foundation
import Languages

/// The generated mutants that are known to break no requirement, each with the reason.
///
/// The file has one row per mutant, with four tab-separated columns: file, operator, line and reason.
package struct HarmlessMutations {
  private var reasons: [String: String] = [:]

  /// Reads the list. A missing file is an empty list.
  package init(file: URL) throws {
    for row in try TableRow.all(in: file, columns: ["file", "operator", "line", "reason"]) {
      reasons[row.cells.prefix(3).joined(separator: "\t")] = row.cells[3]
    }
  }

  /// Why a mutation is harmless; nil if it is not listed.
  package func reason(for mutation: Mutation) -> String? { reasons[mutation.key] }
}
