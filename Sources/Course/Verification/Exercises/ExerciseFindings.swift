import Platform
import TerminalOutput

/// What the verification of one exercise has found so far.
final class ExerciseFindings {
  /// The ids of the checks that a mutant or a shortcut has broken.
  var brokenChecks: Set<String> = []
  /// Whether a part has printed a ✘.
  private(set) var hasFailed: Bool = false
  private var warningCount: Int = 0

  var hasWarnings: Bool { warningCount > 0 }

  /// Prints what keeps the checks from being shown strong.
  func warn(_ message: String) {
    warningCount += 1
    Screen.warn(Text(verbatim: message))
  }

  /// Runs a part of the verification, after whose failure the others can still run.
  func attempt(_ part: () throws -> Void) throws {
    do { try part() } catch is VerificationFailure { hasFailed = true }
  }

  /// The last line of the output.
  func conclusion(about name: String) -> Text {
    if hasFailed { return "\(name) is not sound: see each ✘ above." }
    guard warningCount > 0 else { return "\(name) is sound, as far as its mutants and shortcuts can show." }
    return """
      \(name) has no errors, but \(warningCount.counted("warning")). For remedies, see "Weak checks" in: lab \
      read exercises
      """
  }
}
