import Foundation
import Localization
import Runner

/// What is kept of a smaller run, beside its scenario and seed: enough to run it again, whatever the code is by then.
public struct ShrunkRecord: Sendable, Codable, Equatable {
  /// Rises when a key gets another meaning.
  public var schema = 1
  public var alterations: Alterations
  /// What the smaller run said.
  public var message: String
  /// The same in a form that can be translated; nil in older records.
  public var verdict: Text?
  public var nodes: Int
  /// Whether shrinking used up its effort, so that `lab replay` should continue it.
  public var isUnfinished: Bool?

  public init(_ run: ShrunkRun) {
    alterations = run.alterations
    message = run.result.message?.english ?? ""
    isUnfinished = run.isUnfinished
    verdict = run.result.message
    nodes = run.after.nodes
  }

  /// Creates the record of a run that needs no shrinking.
  public init(_ alterations: Alterations, message: String, nodes: Int) {
    self.alterations = alterations
    self.message = message
    self.nodes = nodes
  }

  public init(text: String) throws {
    self = try JSONDecoder().decode(Self.self, from: Data(text.utf8))
  }

  public func text() throws -> String {
    let encoder = JSONEncoder(texts: .templates)
    encoder.outputFormatting = [.sortedKeys]
    return String(decoding: try encoder.encode(self), as: UTF8.self)
  }
}
