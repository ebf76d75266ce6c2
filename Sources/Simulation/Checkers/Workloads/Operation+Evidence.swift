extension Operation {
  /// What evidence calls the operation: T3.
  var label: String { "T\(id)" }

  /// The time by which it has certainly taken effect, or `Int.max` if it was not acknowledged.
  var deadline: Int { output == nil ? .max : self.return ?? .max }

  var hasFailed: Bool { if case .failed = outcome { true } else { false } }
}
