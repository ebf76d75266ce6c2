import Builds
import CourseFolder
import Curriculum
import Foundation
import Languages
import SharedRecords
import Submissions

/// Recognizes catch-up code that was submitted without its marker.
///
/// It goes by comments, because a student who follows a stage's steps writes nearly the same code, but not the same comments.
struct CatchUpLines {
  /// Fewer comments can match by chance, so the code must match too.
  private static let minCommentCount: Int = 3
  private static let minLineLength: Int = 20

  /// The lines that catch-up code adds for a stage, in one language, and the comments among them.
  private var additions: [(stage: String, lines: Set<String>, comments: Set<String>)] = []

  /// Recognizes nothing.
  init() {}

  /// Reads the code of those of a week's stages that were handed out, in all of its programming languages.
  init(of week: Suite, handedOut: Set<String>) throws {
    // An introduction's handout shows its solution.
    guard week.kind != .introduction, week.stages.contains(where: { handedOut.contains($0.id) }),
      let repository = try? SolutionCourse.repository()
    else { return }
    for suite in week.languages.map(week.written(in:)) {
      let prefixes = [suite.language.layout.lineComment, suite.language.layout.docComment]
      var known = Self.lines(in: try GradedPackage.starter(of: suite))
      for stage in CatchUpCode.availableStages(of: suite, in: repository).prefix(while: handedOut.contains) {
        let code = try CatchUpCode(suite, through: stage, in: repository).files
        let lines = Self.lines(in: code.filter { CatchUpMarker.stages(ofPath: $0.key).isEmpty })
        let added = lines.subtracting(known)
        additions.append((stage, added, added.filter { prefixes.contains(where: $0.hasPrefix) }))
        known.formUnion(lines)
      }
    }
  }

  /// The stages of which some files have more than half of the comments.
  func stages(copiedIn files: [String: Data]) -> [String] {
    guard !additions.isEmpty else { return [] }
    let own = Self.lines(in: files)
    func hasMost(of lines: Set<String>) -> Bool { 2 * lines.intersection(own).count > lines.count }
    return additions.filter {
      hasMost(of: $0.comments) && ($0.comments.count >= Self.minCommentCount || hasMost(of: $0.lines))
    }
    .map(\.stage)
  }

  /// The lines that are long enough to be distinctive, without white space.
  private static func lines(in files: [String: Data]) -> Set<String> {
    Set(
      files.values.flatMap { Array($0).split(separator: UInt8(ascii: "\n")) }
        .map { String(decoding: $0.filter { $0 > 0x20 }, as: UTF8.self) }.filter {
          $0.utf8.count >= minLineLength
        })
  }
}
