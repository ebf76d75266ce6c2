@_spi(Checker) import LabKit
import Localization
import Platform

/// A question that a program answers with one frame.
private protocol ProgramQuery: RawRepresentable<UInt8> {
  static var frameTag: UInt8 { get }
}

extension ProjectQuery: ProgramQuery {}
extension ExplorationQuery: ProgramQuery {}

extension ProgramQuery {
  fileprivate func frame(with argument: some Encodable) throws -> [UInt8] {
    var writer = WireWriter()
    writer.bytes = [Self.frameTag, rawValue]
    writer.raw(try WireCodec.encode(argument))
    return writer.bytes
  }

  fileprivate static func answer<Answer: Decodable>(in frame: ArraySlice<UInt8>) throws -> Answer {
    var reader = WireReader(frame)
    guard try reader.byte() == frameTag,
      let answer = try? [WireCodec.decode(Answer.self, from: reader.array())]
    else {
      throw ProgramTrouble(
        outcome: .exited, message: "the program did not connect to lab; leave its entry point as it is")
    }
    return answer[0]
  }
}

extension Trial {
  /// Asks a project's program about this run. No time passes, and pending commands stay pending.
  @_spi(Checker) public func ask<Answer: Decodable>(_ query: ProjectQuery, _ argument: some Encodable = 0)
    throws -> Answer
  {
    try exchange(query, argument)
  }

  /// Sends a request of `lab explore`.
  @_spi(Checker) public func ask<Answer: Decodable>(
    explorer query: ExplorationQuery, _ argument: some Encodable
  ) throws -> Answer {
    try exchange(query, argument)
  }

  private func exchange<Query: ProgramQuery, Answer: Decodable>(_ query: Query, _ argument: some Encodable)
    throws -> Answer
  {
    guard let world = world as? TogetherWorld else {
      throw LabError(translatable: "a project's invariants need all nodes in one process")
    }
    return try Query.answer(in: world.exchange(query.frame(with: argument)))
  }
}

extension SuiteRunner {
  /// Starts a project's program, and returns what it declares.
  @_spi(Checker) public func projectManifest() throws -> ProjectManifest {
    let process = try unoptimised.makePool().processes(1)[0]
    try process.send(ProjectQuery.manifest.frame(with: 0))
    return try ProjectQuery.answer(in: process.receive())
  }
}

extension HostedProcess {
  /// Names the project's code that a program noted on its shared page; nil if a handler is running.
  static func place(ofActivity note: [UInt8]) -> Text? {
    let name = ProgramMessage.argument(note.dropFirst())
    return switch note.first.flatMap(ProjectActivity.init) {
    case .invariant: "in the invariant \"\(name)\""
    case .goal: "in the goal \"\(name)\""
    case .workload: "in the workload"
    case .history: "in the function that translates the history"
    case .setup: "while it declared the project"
    case nil: nil
    }
  }
}
