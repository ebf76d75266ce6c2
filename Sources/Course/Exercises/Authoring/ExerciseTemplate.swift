import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform

/// The small exercise that `lab new --exercise` writes.
package enum ExerciseTemplate {
  private static let path: String = "Solutions/ExerciseTemplate"

  /// The sentences of its hints, or none if an exercise still has its title.
  package static func hints(unsuitedTo suite: Suite, in repository: URL) throws -> Set<String> {
    func lines(of name: String) throws -> [String] {
      try String(contentsOf: repository.appendingPathComponent("\(path)/\(name)"), encoding: .utf8)
        .components(separatedBy: "\n")
    }
    guard try lines(of: "README.md").first != "# " + suite.title.english else { return [] }
    return Set(try lines(of: "Hints/XA.md").filter { !$0.isEmpty && !$0.hasPrefix("#") })
  }

  /// Writes it into a class's folder under a new name, trusts it, and returns its suite. It never changes existing files.
  package static func write(
    named name: String, from repository: URL, in classFolder: URL, languages: [any ProgrammingLanguage],
    beside suites: [Suite]
  ) throws -> Suite {
    let files = FileManager.default
    try ExerciseCatalog.validate(name: name)
    let target = classFolder.appendingPathComponent("\(ExerciseFolder.parentName)/\(name)")
    guard !files.fileExists(atPath: target.path) else {
      throw UsageError("\(target.path.pathFromCurrentFolder) exists, so nothing was written")
    }
    func isFree(_ word: String) -> Bool { !suites.contains { $0.has(name: word) } }
    let stages = (1...name.count).map { name.prefix($0).uppercased().filter { $0 != "-" } + "A" }
    guard isFree(name), let stage = stages.first(where: { isFree($0) && $0.lowercased() != name }) else {
      throw UsageError("\(name) is the name of a topic or a stage. Choose another name")
    }
    let module = ExerciseFolder.module(of: name)
    if let language = languages.first(where: { $0.layout.reservedNames.contains(module.lowercased()) }) {
      throw UsageError("\(name) cannot be the name of a package in \(language.name). Choose another name")
    }
    func renamed(_ text: String) -> String {
      text.replacing("XA", with: stage).replacing("NewExercise", with: module)
        .replacing("newexercise", with: module.lowercased()).replacing("new-exercise", with: name)
    }
    let source = repository.appendingPathComponent(Self.path)
    let omitted = Set(ProgrammingLanguages.all.map(\.id)).subtracting(languages.map(\.id))
    do {
      for path in try SourceFiles.all(in: source) where !omitted.contains(where: { path.contains("/\($0)/") })
      {
        let text = try renamed(String(contentsOf: source.appendingPathComponent(path), encoding: .utf8))
        try Course.writeWhole(Data(text.utf8), to: target.appendingPathComponent(renamed(path)))
      }
      let suite = try Suite(ExerciseFolder(target))
      try ExerciseTrust.give(to: target)
      return suite
    } catch {
      try? files.removeItem(at: target)
      throw UsageError(Text(describing: error))
    }
  }
}
