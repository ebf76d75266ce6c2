import Foundation
import Platform

/// A course folder in git. `.lab` stays out of it, because it holds builds and secrets.
extension Course {
  /// The part of `.lab/course.json` that a clone needs. Its file also marks the clone as a course folder.
  struct Marker: Codable {
    var language: CourseLanguage?
  }

  static func markerFile(in folder: URL) -> URL { folder.appendingPathComponent(".lab-course.json") }

  /// The marker's content. A damaged one, such as after a merge conflict, only loses the language.
  var marker: Marker? {
    try? JSONDecoder().decode(Marker.self, from: Data(contentsOf: Self.markerFile(in: folder)))
  }

  /// Makes `.lab` ignore itself, which works whatever the student's own ignore files say.
  package func hideFromGit() throws(NotWritable) {
    let (file, everything) = (hidden.appendingPathComponent(".gitignore"), Data("*\n".utf8))
    guard (try? Data(contentsOf: file)) != everything else { return }
    try NotWritable.writing(file) { try everything.write(to: file, options: .atomic) }
  }

  /// Writes the marker, and adds `.lab/` to the folder's `.gitignore`.
  ///
  /// Neither is needed in this folder, so a file that cannot be written is left as it is.
  func prepareForGit() {
    if marker?.language != language, let data = try? JSONEncoder().encode(Marker(language: language)) {
      try? (data + Data("\n".utf8)).write(to: Self.markerFile(in: folder), options: .atomic)
    }
    ignoreInGit(".lab/")
  }

  /// Adds a pattern to the folder's `.gitignore`, unless it is there or the file cannot be written.
  package func ignoreInGit(_ pattern: String) {
    let file = folder.appendingPathComponent(".gitignore").resolvingSymlinksInPath()
    let exists = FileManager.default.fileExists(atPath: file.path)
    guard let old = exists ? try? Data(contentsOf: file) : Data() else { return }
    let text = String(decoding: old, as: UTF8.self)
    let lines = text.split(whereSeparator: \.isNewline)
    let ends: CharacterSet = ["/", " "]
    let name = pattern.trimmingCharacters(in: ends)
    guard !lines.contains(where: { $0.trimmingCharacters(in: ends) == name }) else { return }
    let newline = text.contains("\r\n") ? "\r\n" : "\n"
    let addition = (text.last?.isNewline == false ? newline : "") + pattern + newline
    try? (old + Data(addition.utf8)).write(to: file, options: .atomic)
  }
}
