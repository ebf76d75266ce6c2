import Foundation
import Localization

/// What a build wrote, and the errors in it that are the student's to mend.
struct BuildLog {
  let text: String
  /// The week's folder, whose files are named as the student knows them.
  let folder: URL

  /// At most ten errors, each once, in the order in which they were found, and below each what the compiler notes about it.
  ///
  /// What only says that another line is an error is left out where there is such a line.
  var errors: [Text] {
    let all = found
    let own = all.filter { error in
      !Self.summaries.contains { error.text.hasPrefix($0) || error.text.contains($0) }
    }
    return (own.isEmpty ? all : own).prefix(10).map { error in
      ([explained(error.text)] + error.notes.prefix(Self.mostNotes).map { Text(verbatim: "  note: " + $0) })
        .joined(by: "\n")
    }
  }

  private static let mostNotes = 3

  /// The errors with their notes: these stand in the lines of code that the compiler shows, or by themselves where the code is
  /// LabKit's or the standard library's.
  private var found: [(text: String, notes: [String])] {
    let prefix = folder.resolvingSymlinksInPath().path + "/"
    var places: [String: Int] = [:]
    var errors: [(text: String, notes: [String])] = []
    var current: Int?
    for line in text.components(separatedBy: "\n") {
      // Lines of code are shown with their numbers.
      let isHeading = line.first.map { !$0.isWhitespace && !$0.isWholeNumber } ?? false
      if isHeading, line.contains("error: ") {
        current = places[line] ?? errors.count
        guard places[line] == nil else { continue }
        places[line] = errors.count
        errors.append((line.replacingOccurrences(of: prefix, with: ""), []))
      } else if isHeading, line.contains("warning: ") {
        current = nil
      } else if let current, let start = line.firstRange(of: "note: ")?.upperBound {
        let note = String(line[start...])
        let isIdle = Self.idleNotes.contains { note.hasPrefix($0) } || errors[current].notes.contains(note)
        if !isIdle { errors[current].notes.append(note) }
      }
    }
    return errors
  }

  /// What the compiler notes of code that is not meant, or only for an editor.
  private static let idleNotes = ["add stubs for conformance", "candidate would match if"]

  private static let summaries = [
    "error: fatalError", "error: emit-module", "error: link command failed", "clang: error: ",
  ]

  /// The compiler's words, with what a student may not know of how `lab` builds.
  private func explained(_ line: String) -> Text {
    guard line.contains("error: no such module ") else { return Text(verbatim: line) }
    return Text(verbatim: line)
      + " (lab compiles the topic's own module with LabKit and nothing else, as grading does)"
  }
}
