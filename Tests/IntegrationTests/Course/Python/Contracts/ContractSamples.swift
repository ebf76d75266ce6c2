import Foundation
import LabKit

/// LabKit's bytes and results, which `Tests/Python/check_samples.py` requires of labkit too.
struct ContractSamples {
  struct Sample: Encodable {
    /// The expressions are evaluated among the names of this module of labkit and its submodules.
    let module: String
    let expression: String
    /// The Python type whose codec must turn the expression into `bytes`, and back.
    var type: String?
    var bytes: [UInt8]?
    /// An expression that it must equal.
    var result: String?
  }

  /// Where the samples that are added next belong.
  var module: String
  /// Contract types that no Python code reads or writes.
  var unusedTypes: Set<String> = []
  private(set) var samples: [Sample] = []
  /// For each type that occurs in a sample, the cases that do. A struct has one.
  private(set) var cases: [String: Set<AnyHashable>] = [:]

  init(module: String) { self.module = module }

  /// Adds requests, replies or outputs, each with the same value in Python.
  mutating func add<Value: WireValue>(_ type: String, _ values: [(Value, String)]) {
    for (value, expression) in values { add(value, value.wireBytes, type, expression) }
  }

  /// Adds messages, each with the same value in Python.
  mutating func addMessages<Value: NodeMessage>(_ type: String, _ values: [(Value, String)]) throws {
    for (value, expression) in values { add(value, try WireCodec.encode(value), type, expression) }
  }

  /// Requires a constant or a call of a ported function to equal what LabKit has computed.
  mutating func expect(_ expression: String, equals result: some CustomStringConvertible) {
    samples.append(Sample(module: module, expression: expression, result: result.description))
  }

  private mutating func add(_ value: Any, _ bytes: [UInt8], _ type: String, _ expression: String) {
    samples.append(Sample(module: module, expression: expression, type: type, bytes: bytes))
    recordCases(in: value)
  }

  private mutating func recordCases(in value: Any) {
    let mirror = Mirror(reflecting: value)
    let name = String("\(mirror.subjectType)".prefix { $0 != "<" })
    // Reflection does not name a case without a payload, so its value stands for it.
    let label = mirror.children.first?.label.map(AnyHashable.init) ?? value as? AnyHashable
    cases[name, default: []].insert((mirror.displayStyle == .enum ? label : nil) ?? AnyHashable(name))
    for child in mirror.children { recordCases(in: child.value) }
  }
}

/// A request, reply, output or message in LabKit's sources.
struct ContractType {
  let name: String
  let caseCount: Int

  /// Those that the files below a folder declare.
  static func all(in folder: URL) throws -> [ContractType] {
    let paths = try FileManager.default.subpathsOfDirectory(atPath: folder.path).filter {
      $0.hasSuffix(".swift")
    }
    let declaration = /(?ms)^public (?:enum|struct) (\w+)[^{]*: [^{]*(?:WireValue|NodeMessage)[^{]*\{(.*?)^\}/
    return try paths.sorted().flatMap { path in
      try String(contentsOf: folder.appendingPathComponent(path), encoding: .utf8).matches(of: declaration)
        .map {
          let lists = $0.output.2.matches(of: /(?m)^  case (.*)/).map {
            $0.output.1.replacing(/\(.*\)/, with: "")
          }
          return ContractType(
            name: String($0.output.1),
            caseCount: max(1, lists.reduce(0) { $0 + $1.split(separator: ",").count }))
        }
    }
  }
}

extension ContractSamples {
  /// The types below a folder that have a case without a sample.
  func uncoveredTypes(in folder: URL) throws -> [String] {
    try ContractType.all(in: folder)
      .filter { !unusedTypes.contains($0.name) && cases[$0.name, default: []].count < $0.caseCount }.map(
        \.name)
  }
}
