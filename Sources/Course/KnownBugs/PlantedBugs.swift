import Builds
import CourseFolder
import Foundation
import LabKit
import Platform

/// How a week's mutants fail: a file beside their patches, which `labdev signatures --write` makes.
public struct PlantedBugs: Codable, Sendable, Equatable {
  public struct Bug: Codable, Sendable, Equatable {
    /// The patch's name.
    public var name: String
    /// What the bug is, as the patch says.
    public var words: String
    /// Tells whether the patch has changed since.
    public var patch: String
    public var signature: FailureSignature

    public init(_ patch: URL, _ signature: FailureSignature) throws {
      name = Self.name(of: patch)
      words = try UnifiedPatch(file: patch).header.first ?? ""
      self.patch = try Self.digest(of: patch)
      self.signature = signature
    }

    static func name(of patch: URL) -> String { patch.deletingPathExtension().lastPathComponent }

    static func digest(of patch: URL) throws -> String {
      String(stableHash(try Data(contentsOf: patch)), radix: 16)
    }
  }

  public static let fileName = "signatures.json"
  public private(set) var schema = 1
  /// In the order of their names.
  public private(set) var bugs: [Bug] = []

  public init() {}

  /// Reads the file in a folder of patches; nothing is known if there is none.
  public init(in folder: URL) throws {
    let file = folder.appendingPathComponent(Self.fileName)
    guard let data = try? Data(contentsOf: file) else { return }
    do { self = try JSONDecoder().decode(Self.self, from: data) } catch {
      throw LabError(
        "\(file.path) is damaged. Install lab again. In the course's repository, restore the file with git")
    }
  }

  /// Writes a bug a line, so that a comparison of two versions shows which ones changed.
  public func write(to folder: URL) throws {
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    let lines = try bugs.map { String(decoding: try encoder.encode($0), as: UTF8.self) }
    let text = "{\"schema\": \(schema), \"bugs\": [\n\(lines.joined(separator: ",\n"))\n]}\n"
    try Data(text.utf8).write(to: folder.appendingPathComponent(Self.fileName), options: .atomic)
  }

  public mutating func put(_ bug: Bug) {
    bugs.removeAll { $0.name == bug.name }
    bugs.insert(bug, at: bugs.firstIndex { $0.name > bug.name } ?? bugs.endIndex)
  }

  /// The patches that have no signature, or have changed since theirs was made.
  public func missing(of patches: [URL]) throws -> [URL] {
    let known = Dictionary(uniqueKeysWithValues: bugs.map { ($0.name, $0.patch) })
    return try patches.filter { try known[Bug.name(of: $0)] != Bug.digest(of: $0) }
  }

  /// Forgets bugs whose patches are gone.
  public mutating func keep(only patches: [URL]) {
    let names = Set(patches.map(Bug.name))
    bugs.removeAll { !names.contains($0.name) }
  }

  /// How like a bug something fails.
  public struct Likeness: Sendable, Equatable {
    public var bug: Bug
    /// The scenarios that both fail in the same way.
    public var common: Int
    /// How many fail that are to be explained.
    public var of: Int
    /// What the bug nearly always fails, and what is compared with it does not.
    public var besides: [String]

    var degree: Double { Double(common) / Double(of + besides.count) }
  }

  /// The bugs that fail most like something, the likest first.
  public func likest(_ signature: FailureSignature) -> [Likeness] {
    bugs.map { (bug: Bug) -> Likeness in
      let common = signature.failures.count { scenario, failure in
        bug.signature.failures[scenario]?.ways.contains(where: failure.ways.contains) ?? false
      }
      let besides = bug.signature.failures.filter { scenario, failure in
        signature.failures[scenario] == nil && 2 * failure.failed > failure.run
      }
      return Likeness(
        bug: bug, common: common, of: signature.failures.count, besides: besides.keys.sorted())
    }.filter { $0.common > 0 }.sorted { ($1.degree, $0.bug.name) < ($0.degree, $1.bug.name) }
  }
}
