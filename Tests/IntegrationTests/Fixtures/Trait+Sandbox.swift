import Foundation
import Platform
import Testing

extension Trait where Self == ConditionTrait {
  /// Without a sandbox, the test fails in `Tests/run`, and is skipped in a plain `swift test`.
  static var needsSandbox: ConditionTrait {
    .enabled(
      if: ProcessInfo.processInfo.environment["LAB_REQUIRE_SANDBOX"] != nil || SandboxProbe.isThere,
      "there is no sandbox here; lab doctor says why")
  }
}
