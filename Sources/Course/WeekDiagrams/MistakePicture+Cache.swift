import CourseFiles
import Curriculum
import Foundation
import Languages
import Localization
import Platform

extension MistakePicture {
  private struct CachedPages: Codable {
    /// Differs with the program, the languages and the course's files.
    let version: String
    let pages: [String: String]
  }

  /// A week's diagrams, which are rendered once for all of a user's course folders.
  ///
  /// - Parameter drawer: Identifies this program and the selected languages.
  static func cachedPages(of suite: Suite, drawer: String) throws -> [String: String] {
    let runs = try suite.starterFolder().appendingPathComponent("Pictures")
    guard FileManager.default.fileExists(atPath: runs.path) else { return [:] }
    guard let cache = InstallLayout.cacheFolder("diagrams") else { return try pages(of: suite) }
    let inputs =
      try [suite.starterFolder()]
      + ["Pages", "Messages"].map { try CourseFiles.folder().appendingPathComponent($0) }
    let version = try "\(drawer) \(inputs.map(SourceFiles.digest))"
    let file = cache.appendingPathComponent(
      "\(suite.week)-\(suite.language.id)-\(Language.translator?.language ?? "en").json")
    if let cached = try? JSONDecoder().decode(CachedPages.self, from: Data(contentsOf: file)),
      cached.version == version
    {
      return cached.pages
    }
    let rendered = try pages(of: suite)
    try? JSONEncoder().encode(CachedPages(version: version, pages: rendered)).write(
      to: file, options: .atomic)
    return rendered
  }
}
