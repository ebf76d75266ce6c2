/// One of an exercise's programs with its provided nodes, which run in the process of the checks.
@_spi(Checker) public struct ExerciseProgram: Sendable {
  /// The first byte of the frame in which a world passes on an event of a provided node.
  public static let eventFrameTag: UInt8 = 14
  private static let prefix: String = "exercise/"

  /// Its name in the starter's entry point.
  public let name: String
  /// What the provided nodes are, from n1 on.
  public let provided: [String]

  /// What a world's configuration and a recorded run call it. No week's program has such an id.
  public var id: String { Self.prefix + ([name] + provided).joined(separator: "/") }

  /// Creates a program from names without slashes.
  public init(name: String, provided: [String]) {
    self.name = name
    self.provided = provided
  }

  /// Nil if the id is not an exercise's.
  public init?(id: String) {
    guard id.hasPrefix(Self.prefix) else { return nil }
    let parts = id.split(separator: "/").dropFirst().map(String.init)
    self.init(name: parts.first ?? "", provided: Array(parts.dropFirst()))
  }
}
