import Foundation
import Platform

extension PythonLanguage {
  func versionNeeds(ofFiles paths: [String], in folder: URL) throws -> [VersionNeed] {
    // The current folder is first on the module path, so it must not be the student's.
    let output = try Tool.output(
      of: [
        "/usr/bin/env", "-C", Self.sources().path, PythonInterpreter.current().executable, "-E", "-S", "-B",
        "-Xutf8", "-m", "labbuild.versions", folder.path,
      ] + paths)
    return try JSONDecoder().decode([PythonNeed].self, from: Data(output.utf8)).map { $0.need(below: "") }
  }
}

/// A feature of a newer Python that `labbuild` found.
struct PythonNeed: Decodable {
  let path: String
  let line: Int
  let minor: Int
  /// "fString", "annotation", or "code" for anything that `subject` shows.
  let kind: String
  let subject: String

  func need(below folder: String) -> VersionNeed {
    let feature: Text =
      switch kind {
      case "fString": "an f-string with its own quotes, a backslash or a line break between its braces"
      case "annotation": "the annotation `\(subject)`, without quotes around all of it,"
      default: Text(verbatim: "`\(subject)`")
      }
    return VersionNeed(path: folder + path, line: line, version: LanguageVersion(3, minor), feature: feature)
  }
}
