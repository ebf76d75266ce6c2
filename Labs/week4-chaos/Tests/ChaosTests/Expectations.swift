import Testing

/// Fails the test unless the values are equal, with a message that is enough for the one line that `lab next` shows.
func expectEqual<Value: Equatable>(
  _ seen: Value?, _ expected: Value?, _ what: String, sourceLocation: SourceLocation = #_sourceLocation
) {
  let texts: [String] = [expected, seen].map { value in value.map { "\($0)" } ?? "none" }
  #expect(seen == expected, "\(what): expected \(texts[0]), got \(texts[1])", sourceLocation: sourceLocation)
}
