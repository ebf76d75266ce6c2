import Foundation

/// The part of `GradingTerms` that a worker receives, here or on a compute node.
///
/// A local worker gets it on its command line, which other users can read, so it must hold no secret.
public struct GradingParameters: Codable, Sendable, Equatable {
  /// The week that is graded.
  public var week: String
  /// How many seeds an ordinary scenario runs.
  public var seeds: Int
  /// Whether as many seeds as `lab test` runs are searched in addition.
  public var searchesAllSeeds: Bool = false
  /// Whether students' code is built and run in a sandbox.
  public var isSandboxed: Bool
  /// Why the attempts are made.
  public var reason: String
  /// The name of the rejudging that the attempts belong to, if any.
  public var rejudging: String?
  /// The ids of the stages that run; nil for all.
  public var onlyStages: [String]?

  /// Creates parameters for all stages, without a search.
  public init(week: String, seeds: Int, isSandboxed: Bool, reason: String, rejudging: String?) {
    self.week = week
    self.seeds = seeds
    self.isSandboxed = isSandboxed
    self.reason = reason
    self.rejudging = rejudging
  }
}

extension GradingParameters {
  /// Reads what `json()` returned.
  public init(json: String) throws { self = try JSONDecoder().decode(Self.self, from: Data(json.utf8)) }

  /// The parameters as one command-line argument.
  public func json() throws -> String { String(decoding: try JSONEncoder().encode(self), as: UTF8.self) }
}
