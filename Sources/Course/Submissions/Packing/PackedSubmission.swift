import Archives
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import SharedRecords

/// What a student hands in: the sources that are graded, what the student says of them, and a list of both.
public struct PackedSubmission: Sendable {
  public let sources: GradedSources
  private var entries: [(path: String, content: Data)] = []

  /// A tar archive packed with gzip. The same files give the same bytes.
  public var archive: Data { Self.archive(of: [self]) }

  /// One archive with a folder for each week.
  public static func archive(of weeks: [PackedSubmission]) -> Data {
    var writer = TarWriter()
    for (path, content) in weeks.flatMap(\.entries) { writer.add(path, content) }
    return Zlib.compress(writer.finished(), as: .gzip)
  }

  /// What `manifest.json` holds: with what was packed, and the digest of each file.
  struct Manifest: Codable, Equatable {
    struct File: Codable, Equatable {
      let path: String
      let bytes: Int
      let sha256: String
    }
    var schema = 1
    let week: String
    var lab = CourseVersion.lab
    var labKit = CourseVersion.labKit
    var starter = CourseVersion.starter
    /// That of the graded sources.
    let digest: String
    let files: [File]
    // The keys of `SubmissionLabel`.
    let assignment: String?
    let stages: [String]?
    let author: String?
    let toolchain: String?
  }

  /// - Parameters:
  ///   - submitted: The week's folder, read by the grader's own rules.
  ///   - assignment: What it is packed for, if that is not the whole week.
  public init(_ submitted: SubmittedFiles, of suite: Suite, for assignment: Scope? = nil) throws {
    sources = try GradedSources(submitted, for: suite)
    let files = sources.files.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
    let manifest = Manifest(
      week: suite.week, digest: sources.digest,
      files: files.map {
        Manifest.File(path: $0.key, bytes: $0.value.count, sha256: SHA256.hexadecimal($0.value))
      }, assignment: assignment?.assignment, stages: assignment?.stages, author: sources.label.author,
      toolchain: try? sources.language.tools().version)
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.prettyPrinted, .sortedKeys, .withoutEscapingSlashes]
    entries.append(
      ("\(suite.week)/\(SubmissionLabel.fileName)", try encoder.encode(manifest) + Data("\n".utf8)))
    if let form = submitted.files[SubmissionForm.fileName] {
      entries.append(("\(suite.week)/\(SubmissionForm.fileName)", form))
    }
    entries += files.map { ("\(suite.week)/\($0.key)", $0.value) }
  }
}
