import GradebookDatabase
import Testing

extension AttemptStart {
  /// The attempt that has begun. The test fails if none has.
  package func required(sourceLocation: SourceLocation = #_sourceLocation) throws -> OpenAttempt {
    let attempt: OpenAttempt? = if case .begun(let attempt) = self { attempt } else { nil }
    return try #require(attempt, "no attempt has begun: \(self)", sourceLocation: sourceLocation)
  }
}
