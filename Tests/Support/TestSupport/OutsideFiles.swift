import Foundation
import Testing

/// Test data that is kept outside the repository, because it comes from other projects.
package struct OutsideFiles: Sendable {
  /// The files are missing.
  package struct Missing: Error, CustomStringConvertible {
    /// What is missing, and how to provide it.
    package let description: String
  }

  /// The path of the file or folder that is needed.
  private let url: URL
  /// Whether `LAB_SHARED` names their folder.
  private let isPromised: Bool

  /// The files at a path in the folder that `LAB_SHARED` names, or else in `shared` beside the repository.
  package init(_ path: String, environment: [String: String] = ProcessInfo.processInfo.environment) {
    let beside = LabProcess.repository.deletingLastPathComponent().appendingPathComponent("shared")
    let named = environment["LAB_SHARED"].flatMap { $0.isEmpty ? nil : URL(fileURLWithPath: $0) }
    url = (named ?? beside).appendingPathComponent(path)
    isPromised = named != nil
  }

  private var exists: Bool { FileManager.default.fileExists(atPath: url.path) }

  fileprivate var advice: String { "needs the outside files in \(url.path); LAB_SHARED names their folder" }

  /// Whether tests that need them are skipped. Where the files are promised, they run and fail.
  package var skipsTests: Bool { !exists && !isPromised }

  /// Where they are.
  ///
  /// - Throws: `Missing` if they are not there.
  package func location() throws -> URL {
    guard exists else { throw Missing(description: "This test \(advice)") }
    return url
  }
}

extension Trait where Self == ConditionTrait {
  /// Skips the test, with the reason, if its outside files are missing and were not promised.
  package static func needs(_ files: OutsideFiles) -> ConditionTrait {
    .disabled(if: files.skipsTests, "\(files.advice)")
  }
}
