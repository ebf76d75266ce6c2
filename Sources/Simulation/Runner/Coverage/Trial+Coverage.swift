extension Trial {
  /// Notes that a client issues an operation of this kind, such as `sloppy-delete`.
  public func note(operation: String) {
    coverageRecorder?.note(operation: operation, at: nowMicroseconds)
    operationNoted?(operation)
  }

  /// Counts a rare situation that the run has reached, such as `leader-re-elected`.
  public func note(situation: String) { coverageRecorder?.note(situation: situation) }
}
