import Archives
import CourseFolder
import Curriculum
import Foundation
import Languages
import Localization
import SharedRecords

/// A week's sources with the solution up to a stage, and the starter's gaps for the rest.
package struct CatchUpCode {
  /// The ids of the stages that later ones build on, one per line.
  private static let stageList: String = "Solutions/Steps/catch-up.txt"

  /// The week, in the code's programming language.
  package let suite: Suite
  /// The sources by their paths in the week's folder, with the marker.
  package private(set) var files: [String: Data]
  /// The ids of the stages that are solved.
  package let stages: [String]

  /// The name of its archive, without an extension.
  package var name: String { (["catch-up"] + stages.suffix(1) + [suite.language.id]).joined(separator: "-") }

  /// The file that students receive. It is a submission inside a folder, so that `tar` cannot overwrite their work.
  package var archive: Data {
    var writer = TarWriter()
    for (path, content) in files.sorted(by: { $0.key < $1.key }) {
      writer.add("\(name)/\(suite.week)/\(path)", content)
    }
    return Zlib.compress(writer.finished(), as: .gzip)
  }

  /// The ids of the stages that catch-up code can end with.
  package static func availableStages(of suite: Suite, in repository: URL) -> [String] {
    let list = try? String(contentsOf: repository.appendingPathComponent(stageList), encoding: .utf8)
    let listed = Set((list ?? "").split(whereSeparator: \.isWhitespace).map(String.init))
    return suite.exercise == nil ? suite.stages.map(\.id).filter(listed.contains) : []
  }

  /// Applies the patches of each available stage, up to the last, to the starter.
  package init(_ suite: Suite, through lastStage: String, in repository: URL) throws {
    self.suite = suite
    stages = Self.availableStages(of: suite, in: repository).prefix { $0 != lastStage } + [lastStage]
    files = try StepPatches(of: suite, in: repository).sources(solving: stages)
    let layout = suite.language.layout
    let notice: Text =
      "The course provided the code for \(stages.joined(separator: ", ")). Keep this file: it tells the grader so."
    files[layout.moduleFolders(of: suite)[0] + CatchUpMarker.name(for: stages) + layout.sourceSuffix] =
      Data("\(layout.lineComment) \(notice.english)\n".utf8)
  }

  /// Reads an archive or its unpacked folder, with a submission's limits. Nil if it has no marker.
  package init?(reading path: String, among suites: [Suite]) throws(SubmissionRefusal) {
    let submitted = try SubmissionReader().read(path)
    let marked = Set(submitted.files.keys.flatMap(CatchUpMarker.stages))
    guard let week = suites.first(where: { $0.stages.contains { marked.contains($0.id) } })
    else { return nil }
    let sources = try GradedSources(submitted, for: week)
    suite = week.written(in: sources.language)
    stages = week.stages.map(\.id).filter(marked.contains)
    files = sources.files
  }
}
