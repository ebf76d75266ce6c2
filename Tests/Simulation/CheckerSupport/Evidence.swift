import Checkers
import Testing

/// The evidence of a verdict, which must be a violation.
package func evidence(_ verdict: Verdict, location: SourceLocation = #_sourceLocation) -> String? {
  guard case .violated(let violation) = verdict else {
    Issue.record("\(verdict)", sourceLocation: location)
    return nil
  }
  return violation.evidence
}
