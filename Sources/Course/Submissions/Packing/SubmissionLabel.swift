import Foundation

/// What an archive from `lab submit` says about itself. These keys are part of each week's `manifest.json`.
public struct SubmissionLabel: Sendable, Equatable, Codable {
  static let fileName: String = "manifest.json"

  /// The name of the assignment that it was packed for; nil for a week.
  public var assignment: String?
  /// That assignment's stages, which identify it also after it is renamed.
  public var stages: [String]?
  /// The student who packed it, as `SUBMISSION.md` names them.
  public var author: String?
  /// The student's compiler or interpreter, such as "Python 3.12.4".
  public var toolchain: String?

  /// Creates a label that says nothing.
  public init() {}

  /// Reads a manifest. An older or damaged one says nothing, and without an author the form's answer applies.
  init(manifest: Data?, form: SubmissionForm?) {
    self = manifest.flatMap { try? JSONDecoder().decode(Self.self, from: $0.prefix(1_000_000)) } ?? Self()
    author = (form?.answers[.author] ?? author).flatMap(Self.firstLine)
    (assignment, toolchain) = (assignment.flatMap(Self.firstLine), toolchain.flatMap(Self.firstLine))
  }

  private static func firstLine(of text: String) -> String? {
    text.prefix(100).split(whereSeparator: \.isNewline).first?.trimmingCharacters(in: .whitespaces)
  }
}
