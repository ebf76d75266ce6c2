import Foundation

/// Edits the imports in Python's source text.
enum PythonImports {
  /// The text with another name for a package. A variable that has the package's old name is left alone.
  static func renamingPackage(in text: String, from old: String, to new: String) -> String {
    let name = NSRegularExpression.escapedPattern(for: old)
    var patterns = [#"(?m)^(\s*(?:from|import)\s+)\#(name)\b"#]
    let bindsName =
      text.range(of: #"(?m)^\s*import\s+\#(name)\b[\w.]*+(?! +as )"#, options: .regularExpression) != nil
    if bindsName { patterns.append(#"([^\w.])\#(name)(?=\.)"#) }
    return patterns.reduce(text) {
      $0.replacingOccurrences(of: $1, with: "$1" + new, options: .regularExpression)
    }
  }
}
