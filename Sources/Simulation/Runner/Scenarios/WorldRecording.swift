import Checkers
import LabKit
import Localization

/// What a visible test did with its world, as LabKit's `WorldRecorder` wrote it.
package struct WorldRecording: Sendable {
  private enum Entry: Sendable {
    case command(WorldCommand)
    case advance(until: Int, stopsOnReply: Bool)
    /// The advance has ended, after so many handlers in all.
    case end(calls: Int)
  }

  /// The world's seed, nodes and program.
  package let configuration: WorldConfiguration
  private var entries: [Entry] = []

  /// Reads a recording.
  package init(_ bytes: [UInt8]) throws(WireError) {
    var reader = WireReader(bytes)
    configuration = try WorldConfiguration(from: &reader)
    while !reader.isAtEnd {
      switch try reader.byte() {
      case 1: entries.append(.command(try WorldCommand(from: &reader)))
      case 2: entries.append(.advance(until: try reader.integer(), stopsOnReply: false))
      case 3: entries.append(.advance(until: try reader.integer(), stopsOnReply: true))
      case 4: entries.append(.end(calls: try reader.integer()))
      default: throw .malformed(what: "an unknown entry", offset: reader.offset)
      }
    }
  }

  /// A scenario that repeats the run with `model`'s program, and then fails; nil if that program has other nodes.
  ///
  /// It is undecided if the run turns out differently, as when the test created its nodes in another way.
  package func scenario(_ id: String, like model: Scenario, failingWith violation: Violation) -> Scenario? {
    let members = configuration.firstMembers
    let spareNodes = configuration.nodes - GivenNodes.names(beside: model.program).count - members
    guard spareNodes >= 0 else { return nil }
    var scenario = Scenario(
      id, violation.requirement.title, points: 0, seeds: 1, program: model.program, clusterSizes: [members],
      spareNodes: spareNodes, isShrunk: false
    ) { trial in
      try replay(on: trial)
      throw violation
    }
    scenario.descriptions = model.descriptions
    return scenario
  }

  private func replay(on trial: Trial) throws {
    for entry in entries {
      switch entry {
      case .command(let command):
        if case .request(_, _, let operation, _, let body) = command, trial.recording != nil {
          trial.requestBodies[operation] = body
        }
        trial.command(command)
      case .advance(let time, let stopsOnReply):
        try trial.run(until: max(time, trial.nowMicroseconds), stopsOnReply: stopsOnReply)
      case .end(let calls):
        guard trial.calls == calls else { throw Undecided("the run differs from the test's") }
      }
    }
    try trial.run(until: trial.nowMicroseconds)
  }
}
