import CourseFolder
import Curriculum
import Foundation
import Localization
import Platform

extension ExerciseFolder {
  /// Writes what students get into `exercises/NAME` in a folder. Its manifest and translations have nothing private.
  package func handOut(into parent: URL) throws {
    let copy = ExerciseFolder(try copy(into: parent, withPrivateChecks: isInstalled && !hasPrivateChecks))
    _ = try ExerciseManifest(of: copy)
    guard copy.catalogPaths().isEmpty else { return }
    // The manifest has the titles that the checks compute.
    let manifest = try String(contentsOf: copy.url.appendingPathComponent(Self.manifestName), encoding: .utf8)
    let publicText = Self.withoutLayout((copy.sources.values + [manifest]).joined(separator: ";"))
    for path in catalogPaths() {
      let entries = Catalog.entries(
        in: try FileText.withUnixLineEnds(of: url.appendingPathComponent(path)))
      let kept = entries.filter { publicText.contains(Self.withoutLayout(Self.quoted($0.key))) }
      let text = kept.sorted { $0.key < $1.key }.map {
        "msgid \(Self.quoted($0.key))\nmsgstr \(Self.quoted($0.value))\n"
      }
      try Course.writeWhole(
        Data(text.joined(separator: "\n").utf8), to: copy.url.appendingPathComponent(path))
    }
  }

  /// Makes the spellings of a string literal equal: its quotes, escapes and line breaks, and adjacent parts.
  private static func withoutLayout(_ code: String) -> String {
    code.replacing("\\n", with: "").filter { !$0.isWhitespace && $0 != "\\" }
      .replacing("'", with: "\"").replacing("\"\"", with: "")
  }

  private static func quoted(_ text: String) -> String {
    "\"" + text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"").replacing("\n", with: "\\n")
      + "\""
  }
}
