import Curriculum
import Foundation
import Languages
import Platform
import SharedRecords

/// The part of a submission that is graded: every source file of the week's modules in one language, and nothing else.
public struct GradedSources: Sendable, Equatable {
  /// Contents by path in the week's package: `Sources/Raft/Raft.swift`.
  public let files: [String: Data]
  /// What is left out, sorted by path. Hidden files are not among it; nothing builds them.
  public let dropped: [DroppedFile]
  /// SHA-256 over the sorted paths and contents, as standard tools can compute it: see `digest(of:)`.
  public let digest: String
  /// What the student says beside the code, if there is a `SUBMISSION.md`.
  public let form: SubmissionForm?
  /// What its manifest and form say about where it comes from.
  public let label: SubmissionLabel
  /// Whether the code is the untouched starter.
  public let isStarter: Bool

  /// The stages that catch-up code solves here.
  package var providedStages: [String] { Set(files.keys.flatMap(CatchUpMarker.stages)).sorted() }

  /// The language of `files`.
  public var language: any ProgrammingLanguage { ProgrammingLanguages.of(sources: files.keys) }

  /// Finds the week in what was handed in, at whatever depth it lies.
  ///
  /// Throws if there is nothing to grade, if it is not clear what, or if a module holds a program of its own.
  ///
  /// `folder` is the copy of the week to take, if the instructor chose one. By default, all of the week's languages are accepted.
  public init(
    _ submitted: SubmittedFiles, for week: Suite, folder: String? = nil,
    accepting languages: [any ProgrammingLanguage]? = nil
  ) throws(SubmissionRefusal) {
    let (suite, root, isStarter) = try SubmittedWeek(in: submitted, of: week).graded(
      chosen: folder, accepted: languages ?? week.languages)
    let folders = suite.language.layout.moduleFolders(of: suite)
    var files: [String: Data] = [:]
    var dropped: [DroppedFile] = []
    for (path, content) in submitted.files {
      guard path.hasPrefix(root) else {
        dropped.append(DroppedFile(path: path, reason: .outsideWeek))
        continue
      }
      let own = String(path.dropFirst(root.count))
      if let reason = DroppedFile.Reason(own, in: suite) {
        dropped.append(DroppedFile(path: path, reason: reason))
      } else {
        files[own] = content
      }
    }
    for (path, kind) in submitted.irregular {
      // Without it the code would not be what the student believes to have handed in.
      let own = path.hasPrefix(root) ? path.dropFirst(root.count) + "/" : ""
      if folders.contains(where: { own.hasPrefix($0) || (!own.isEmpty && $0.hasPrefix(own)) }) {
        throw .notRegular(path, kind: kind)
      }
      dropped.append(DroppedFile(path: path, reason: .notRegular(kind)))
    }
    let entryPoints = files.sorted { $0.key < $1.key }.flatMap { EntryPoint.all(in: $0.value, file: $0.key) }
    guard entryPoints.isEmpty else { throw .entryPoints(entryPoints) }
    self.files = files
    self.isStarter = isStarter
    self.dropped = dropped.sorted { $0.path < $1.path }
    digest = Self.digest(of: files)
    form = try submitted.files[root + SubmissionForm.fileName].map(SubmissionForm.init(file:))
    label = SubmissionLabel(manifest: submitted.files[root + SubmissionLabel.fileName], form: form)
  }

  /// What `sha256sum FILES | sha256sum` prints for the files in the order of their names' bytes.
  package static func digest(of files: [String: Data]) -> String {
    let lines = files.sorted { $0.key.utf8.lexicographicallyPrecedes($1.key.utf8) }
      .map { "\(SHA256.hexadecimal($0.value))  \($0.key)\n" }
    return SHA256.hexadecimal(lines.joined().utf8)
  }
}

/// A file that is handed in but not graded.
public struct DroppedFile: Sendable, Equatable {
  public enum Reason: Sendable, Equatable, TextConvertible {
    /// `Package.swift` and `Package@swift-6.swift`: the grader brings its own.
    case manifest
    case tests
    /// The program around the student's modules, which the grader brings.
    case entryPoint
    /// Code of another target: a plugin, a macro, a module of the student's own.
    case otherTarget
    /// No code in the submission's language.
    case notSource
    /// It lies beside the week's folder.
    case outsideWeek
    case notRegular(EntryKind)

    /// Why the file is not graded.
    public var text: Text {
      switch self {
      case .manifest: "the course's own package manifest is used"
      case .tests: "your own tests are not graded"
      case .entryPoint: "the course's own program is used"
      case .otherTarget: "not in a module of the topic"
      case .notSource: "not source code"
      case .outsideWeek: "not in the topic's folder"
      case .notRegular(let kind): kind.words
      }
    }

    /// Nil for what is graded.
    ///
    /// - Parameter path: Its path in the week's package.
    fileprivate init?(_ path: String, in suite: Suite) {
      let layout = suite.language.layout
      guard !layout.isStudentSource(path, of: suite) else { return nil }
      if path == layout.manifest || path.hasPrefix((layout.manifest as NSString).deletingPathExtension + "@")
      {
        self = .manifest
      } else if !path.hasSuffix(layout.sourceSuffix) {
        self = .notSource
      } else if path.hasPrefix(layout.testFolder) {
        self = .tests
      } else if layout.isProvided(path, in: suite) {
        self = .entryPoint
      } else {
        self = .otherTarget
      }
    }
  }

  /// Its path in the submission.
  public let path: String
  public let reason: Reason

  package init(path: String, reason: Reason) {
    self.path = path
    self.reason = reason
  }
}
