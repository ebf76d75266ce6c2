import Curriculum
import Foundation
import GradebookDatabase
import Platform
import Runner
import Settings
import Yams

/// An instructor's own scenarios, from a file beside the gradebook. They are never part of `lab` or its archive.
public struct PrivateScenarios: Sendable {
  /// The name of the file.
  public static let fileName: String = "private-scenarios.yaml"
  private static let maxSteps: Int = 100
  private static let maxWaitMilliseconds: Int = 3_000

  /// The file's text; empty if there is no file.
  public let text: String
  private var scenarios: [Scenario] = []

  /// Reads the file beside a gradebook, if there is one.
  public init(beside gradebook: Gradebook, course: [Suite]) throws(SettingsError) {
    let path = gradebook.pathBeside(Self.fileName)
    guard FileManager.default.fileExists(atPath: path) else {
      try self.init("", file: path, course: course)
      return
    }
    try self.init(reading: path, course: course)
  }

  /// Reads a file.
  public init(reading path: String, course: [Suite]) throws(SettingsError) {
    try self.init(FileText.ofSettings(at: path), file: path, course: course)
  }

  /// Reads YAML that maps the id of each scenario to its keys.
  public init(_ text: String, file: String, course: [Suite]) throws(SettingsError) {
    self.text = text
    let reader = SettingsReader(file: file, source: text)
    let known = course.flatMap(\.stages).flatMap(\.scenarios)
    for (id, line, node) in try reader.pairs(of: reader.document(), line: nil) {
      scenarios.append(try Self.scenario(id, at: line, node, among: known, reader))
    }
  }

  /// A week's suite with its private scenarios.
  public func added(to suite: Suite) -> Suite { suite.adding(scenarios) }

  private static func scenario(
    _ id: String, at line: Int?, _ node: Node, among known: [Scenario], _ reader: SettingsReader
  ) throws(SettingsError) -> Scenario {
    let keys: [String] = ["based_on", "title", "points", "nodes", "faults"]
    var values: [String: (line: Int?, node: Node)] = [:]
    for (key, line, node) in try reader.pairs(of: node, line: line) {
      guard keys.contains(key) else {
        throw reader.error(line, "there is no key \"\(key)\"" + reader.suggestion(key, among: keys))
      }
      values[key] = (line, node)
    }
    func text(_ key: String) throws(SettingsError) -> String {
      guard let text = values[key]?.node.scalar?.string, !text.isEmpty else {
        throw reader.error(values[key]?.line ?? line, "\(id) needs \"\(key):\" with a value on the same line")
      }
      return text
    }

    let name = try text("based_on")
    guard let base = known.first(where: { $0.id.lowercased() == name.lowercased() }) else {
      let near = NearestName.of(name, among: known.map(\.id)).map { ". Did you mean: \($0)" }
      throw reader.error(
        values["based_on"]?.line,
        "there is no scenario \"\(name)\"" + (near ?? ". See: lab read private-scenarios"))
    }
    let stage = base.id.prefix { $0 != "." }
    guard id.wholeMatch(of: /(\w+)\.[A-Za-z0-9-]{1,30}/)?.1 == stage else {
      throw reader.error(
        line, "the id of a scenario that is based on \(base.id) must look like \(stage).my-name")
    }
    guard !known.contains(where: { $0.id.lowercased() == id.lowercased() }) else {
      throw reader.error(line, "the course has a scenario \(id) already. Choose another name")
    }
    guard let points = Int(try text("points")), (1...1_000).contains(points) else {
      throw reader.error(values["points"]?.line, "\"points\" must be a whole number from 1 to 1000")
    }
    var sizes = base.clusterSizes
    if values["nodes"] != nil {
      guard let size = Int(try text("nodes")), sizes.contains(size) else {
        throw reader.error(
          values["nodes"]?.line, "\"nodes\" must be a size that \(base.id) runs with: \(Set(sizes).sorted())")
      }
      sizes = [size]
    }
    guard let faults = values["faults"]?.node.sequence, (1...maxSteps).contains(faults.count) else {
      throw reader.error(
        values["faults"]?.line ?? line,
        "\(id) needs \"faults:\" with a list of 1 to \(maxSteps) steps, such as: - crash leader")
    }
    var steps: [ScenarioVariation.Step] = []
    for fault in faults { steps.append(try step(fault, reader)) }
    return base.varied(
      ScenarioVariation(of: base.id, clusterSizes: sizes, steps: steps), id: id, title: try text("title"),
      points: points)
  }

  /// "isolate leader, wait 100-400 ms"
  private static func step(_ node: Node, _ reader: SettingsReader) throws(SettingsError)
    -> ScenarioVariation.Step
  {
    let line = node.mark?.line
    let form = /([a-z-]+)(?:\s+(\w+))?(?:\s*,\s*wait\s+([0-9]{1,6})(?:\s*[-–]\s*([0-9]{1,6}))?\s*(ms|s))?/
    guard let match = node.scalar?.string.lowercased().wholeMatch(of: form) else {
      throw reader.error(line, "write a step like this: - isolate leader, wait 100-400 ms")
    }
    guard let action = ScenarioVariation.Action(rawValue: String(match.1)) else {
      let known = ScenarioVariation.Action.allCases.map(\.rawValue)
      throw reader.error(
        line, "there is no fault \"\(match.1)\"" + reader.suggestion(String(match.1), among: known))
    }
    if match.2 != nil, [.repair, .partition].contains(action) {
      throw reader.error(line, "\"\(match.1)\" applies to all nodes, so it takes none")
    }
    let named: [Substring: ScenarioVariation.Victim] = [
      "leader": .preferred, "service": .preferred, "any": .random, "same": .same,
    ]
    let word = match.2 ?? "any"
    guard let victim = named[word] ?? Int(word.trimmingPrefix("n")).map({ .node($0) }) else {
      throw reader.error(
        line, "there is no node \"\(word)\". Write leader, service, any, same or a name such as n2")
    }
    let bounds = [match.3, match.4].compactMap { $0.flatMap { Int($0) } }.map {
      match.5 == "s" ? 1_000 * $0 : $0
    }.sorted()
    guard bounds.allSatisfy((1...maxWaitMilliseconds).contains) else {
      throw reader.error(line, "a wait must be from 1 to \(maxWaitMilliseconds) ms")
    }
    return ScenarioVariation.Step(
      action, at: victim, milliseconds: bounds.first.map { $0...bounds[bounds.count - 1] })
  }
}
