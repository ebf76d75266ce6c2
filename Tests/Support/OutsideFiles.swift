import Foundation
import Testing

/// Test data that other people wrote, and that is therefore not in the repository.
package struct OutsideFiles: Sendable {
  /// The files are missing.
  package struct Missing: Error, CustomStringConvertible {
    /// What is missing, and how to provide it.
    package let description: String
  }

  /// The path of the file or folder that is needed.
  private let url: URL
  private let isCI: Bool

  /// The files at a path in the folder that `LAB_SHARED` names, or else in `shared` beside the repository.
  package init(_ path: String, environment: [String: String] = ProcessInfo.processInfo.environment) {
    let beside = LabProcess.repository.deletingLastPathComponent().appendingPathComponent("shared")
    url = (environment["LAB_SHARED"].map { URL(fileURLWithPath: $0) } ?? beside).appendingPathComponent(path)
    isCI = !["", "0", "false"].contains(environment["CI"] ?? "")
  }

  private var exists: Bool { FileManager.default.fileExists(atPath: url.path) }

  fileprivate var advice: String { "needs the outside files in \(url.path); LAB_SHARED names their folder" }

  /// Whether tests that need them are skipped. In CI they run, and fail.
  package var skipsTests: Bool { !exists && !isCI }

  /// Where they are.
  ///
  /// - Throws: `Missing` if they are not there.
  package func location() throws -> URL {
    guard exists else { throw Missing(description: "This test \(advice)") }
    return url
  }
}

extension Trait where Self == ConditionTrait {
  /// Skips the test, with the reason, if its outside files are missing and this is not CI.
  package static func needs(_ files: OutsideFiles) -> ConditionTrait {
    .disabled(if: files.skipsTests, "\(files.advice)")
  }
}
