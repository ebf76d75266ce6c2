/// An error in lab itself or in what surrounds it, in words for the person at the terminal.
public struct LabError: Error, Sendable, CustomStringConvertible {
  public let description: String
  public init(_ description: String) { self.description = description }
}
