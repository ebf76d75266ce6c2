import Curriculum
import Foundation
import Languages
import Platform

/// What a week hands out: its files by their names in the student's folder.
package struct Starter {
  /// Names in the student's folder, and the contents of each.
  package let files: [(name: String, contents: Data)]

  /// Hints stay with `lab`, which shows them one at a time, and pictures, which it draws.
  private static let kept: [String] =
    ["Hints/", "Pictures/", "Messages/", PageRenderer.namesFile, StageStep.tableFile]
    + ProgrammingLanguages.all.compactMap(\.layout.subfolder).map { $0 + "/" }

  /// - Parameter courseFiles: where the course's files lie, if not beside this program.
  package init(_ suite: Suite, in courseFiles: URL? = nil) throws {
    let shared = try suite.starterFolder(in: courseFiles)
    let (code, renderer) = (suite.codeFolder(in: shared), PageRenderer(suite, folder: shared))
    let own = Set(try SourceFiles.all(in: code))
    let replaced = Set(suite.essays).subtracting(suite.essaysInLanguage).map { "Handout/\($0)." }
    let names = own.union(try SourceFiles.all(in: shared).filter(Self.isPage))
    let images = try suite.exercise?.imagePaths().filter { !own.contains($0) } ?? []
    let handedOut = names.filter { !(Self.kept + replaced).contains(where: $0.hasPrefix) }.union(images)
    let derived = try suite.language.derivedFiles(of: suite)
    files = try handedOut.union(derived.keys).sorted().map { name in
      if let contents = derived[name] { return (name, contents) }
      let file = (own.contains(name) ? code : shared).appendingPathComponent(name)
      var contents = try Data(contentsOf: file)
      // A language's own page has its names already.
      if Self.isPage(name), code == shared || !own.contains(name) {
        contents = Data(renderer.render(try FileText.withUnixLineEnds(of: file)).utf8)
      }
      // A hidden file would not travel with the course's files.
      return (name == "gitignore" ? ".gitignore" : name, contents)
    }
  }

  static func isPage(_ name: String) -> Bool {
    name.hasSuffix(".md") && ["README.", "Handout/"].contains(where: name.hasPrefix)
  }
}
