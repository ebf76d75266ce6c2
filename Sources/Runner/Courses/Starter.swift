import CourseFiles
import Foundation

/// What a week hands out: its files by their names in the student's folder.
struct Starter {
  /// Names in the student's folder, and the contents of each.
  let files: [(name: String, contents: Data)]

  /// Hints stay with `lab`, which shows them one at a time, and pictures, which it draws.
  private static let kept: [String] =
    ["Hints/", "Pictures/", "Messages/", PageRenderer.namesFile]
    + ProgrammingLanguages.all.compactMap(\.layout.subfolder).map { $0 + "/" }

  /// - Parameter courseFiles: where the course's files lie, if not beside this program.
  init(_ suite: Suite, in courseFiles: URL? = nil) throws {
    let shared = try suite.starterFolder(in: courseFiles)
    let (code, renderer) = (suite.codeFolder(in: shared), PageRenderer(suite, folder: shared))
    let own = Set(try Course.sourceFiles(in: code))
    let replaced = Set(suite.essays).subtracting(suite.essaysInLanguage).map { "Handout/\($0)." }
    let names = own.union(try Course.sourceFiles(in: shared).filter(Self.isPage))
    files = try names.sorted().filter { !(Self.kept + replaced).contains(where: $0.hasPrefix) }.map { name in
      var contents = try Data(contentsOf: (own.contains(name) ? code : shared).appendingPathComponent(name))
      if Self.isPage(name) {
        contents = Data(renderer.render(String(decoding: contents, as: UTF8.self)).utf8)
      }
      // A hidden file would not travel with the course's files.
      return (name == "gitignore" ? ".gitignore" : name, contents)
    }
  }

  private static func isPage(_ name: String) -> Bool {
    name.hasSuffix(".md") && ["README.", "Handout/"].contains(where: name.hasPrefix)
  }
}

extension Suite {
  /// The folder with the week's starter, handouts and hints.
  ///
  /// - Parameter courseFiles: Where the course's files are, if not beside this program.
  public func starterFolder(in courseFiles: URL? = nil) throws -> URL {
    if folder.hasPrefix("/") { return URL(fileURLWithPath: folder) }
    return try (courseFiles ?? CourseFiles.folder()).appendingPathComponent(folder)
  }
}
