/// An error in lab itself or in what surrounds it, in words for the person at the terminal.
public struct LabError: Error, Sendable, TextConvertible {
  /// The message.
  public let text: Text
  /// The message as `lab doctor` shows it, if `text` refers to that command.
  package private(set) var doctorFinding: Text?
  /// Whether the cause is in an exercise's own files, and not in `lab`.
  package private(set) var isAuthorsMistake: Bool = false

  /// Creates an internal error, which is in English.
  public init(_ description: String) { text = Text(verbatim: description) }

  /// Creates an error that a student can meet in ordinary use.
  public init(translatable text: Text) { self.text = text }

  /// Creates an error for a mistake in an exercise's own files.
  package init(authorsMistake text: Text) {
    self.text = text
    isAuthorsMistake = true
  }

  /// Creates an error that refers to `lab doctor`. The finding has no final period.
  package init(doctorFinding finding: Text) {
    self.init(translatable: "\(finding); `lab doctor` says more.")
    doctorFinding = finding + "."
  }
}
