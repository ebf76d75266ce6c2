extension Trial {
  /// Tries a feature that the stage does not require, and returns whether it works.
  ///
  /// A program without the feature may trap, so after `false` the scenario must end without using the world again.
  public func hasOptionalFeature(_ probe: () throws -> Bool) throws -> Bool {
    do { return try probe() } catch let trouble as ProgramTrouble
      where [.notImplemented, .crashed].contains(trouble.outcome)
    {
      hasEndedProgram = true
      return false
    }
  }
}
