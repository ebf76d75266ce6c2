import Platform

/// What a build made.
public struct BuiltProgram: Sendable {
  public let path: String
  /// What the code uses although a node may not.
  public let forbiddenUses: [ForbiddenUse]
  /// Likely mistakes that the build found.
  package var warnings: [Text] = []
  /// The uses of newer features that build, but fail at run time on an older interpreter.
  public var versionNeeds: [VersionNeed] = []

  public init(path: String, forbiddenUses: [ForbiddenUse]) {
    self.path = path
    self.forbiddenUses = forbiddenUses
  }
}
