import Foundation
import Platform

/// A target of the package, as SwiftPM reads it from Package.swift.
struct Module: Decodable {
  /// One of these is set. The first element is the module's name.
  private struct Dependency: Decodable {
    let target: [String?]?
    let byName: [String?]?
    let product: [String?]?
  }

  static let all: Result<[Module], any Error> = Result {
    struct Manifest: Decodable { let targets: [Module] }
    // With its own scratch folder, SwiftPM does not wait for the lock of a running build.
    let scratch = FileManager.default.temporaryDirectory.appendingPathComponent("manifest-\(UUID())")
    defer { try? FileManager.default.removeItem(at: scratch) }
    let json = try Tool.output(of: [
      "swift", "package", "--package-path", SourceFile.repository.path, "--scratch-path", scratch.path,
      "dump-package",
    ])
    return try JSONDecoder().decode(Manifest.self, from: Data(json.utf8)).targets
  }

  let name: String
  let path: String
  private let dependencies: [Dependency]
  private let exclude: [String]
  private let sources: [String]?

  /// The folder in `Sources`; nil for LabKit, the course's files and the tests.
  var group: String? { path.hasPrefix("Sources/") ? String(path.split(separator: "/")[1]) : nil }

  /// The modules that Package.swift lists for it.
  var declared: Set<String> { Set(dependencies.compactMap { ($0.target ?? $0.byName ?? $0.product)?[0] }) }

  func files() throws -> [SourceFile] {
    try SourceFile.all(in: path).filter { file in
      let name = String(file.path.dropFirst(path.count + 1))
      return name.hasSuffix(".swift")
        && sources?.contains(name) ?? !exclude.contains { name.hasPrefix($0 + "/") }
    }
  }
}
