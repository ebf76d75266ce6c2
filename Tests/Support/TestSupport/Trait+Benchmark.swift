import Foundation
import Testing

extension Trait where Self == ConditionTrait {
  /// The test measures time, so it runs only with `LAB_BENCH`.
  package static var benchmark: ConditionTrait {
    .enabled(if: ProcessInfo.processInfo.environment["LAB_BENCH"] != nil, "set LAB_BENCH to measure")
  }
}
