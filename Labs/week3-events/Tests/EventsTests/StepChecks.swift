import Testing

/// Ends a step's test unless `seen` equals `expected`. `subject` names what was observed; nil is no reply.
func requireEqual<Value: Equatable>(
  _ seen: Value?, _ expected: Value, _ subject: String, sourceLocation: SourceLocation = #_sourceLocation
) throws {
  let text = seen.map { "\($0)" } ?? "no reply"
  try #require(
    seen == expected, "\(subject): expected \(String(describing: expected)), got \(text)",
    sourceLocation: sourceLocation)
}
