import Foundation
import Localization
import TestReports
import WorkshopAPI

extension WorkshopStatus {
  /// The key `workshop` of `lab status --json`; status-json.md in the manual describes it.
  package struct Document: Encodable {
    let server, student: String
    @Explicit var error: Text?
    let isHandRaised: Bool
    let extensions: [String: String]
    let catchUp: [String]
    let results: [Entry]
    let lostReceipts: [Int64]
  }

  struct Entry: Encodable {
    let name: String
    let state: WorkResult.State
    @Explicit var receipt: Int64?
    @Explicit var received: String?
    @Explicit var points: Double?
    let maxPoints: Int
    let failedScenarios: [String]
    @Explicit var page: String?
    let isHeld: Bool
    let isOutdated: Bool
    @Explicit var provisional: WorkResult.Provisional?
  }

  /// The same facts for scripts.
  package var document: Document {
    Document(
      server: server, student: student, error: error, isHandRaised: isHandRaised,
      extensions: extensions.mapValues {
        $0.formatted(.iso8601)
      },
      catchUp: catchUp,
      results: results.map { work in
        Entry(
          name: work.name, state: work.state, receipt: work.receipt?.number,
          received: work.receipt?.received.formatted(.iso8601), points: work.points,
          maxPoints: work.maxPoints,
          failedScenarios: work.failures.map(\.scenario), page: pages[work.name],
          isHeld: work.isHeld == true || work.details?.held.isEmpty == false,
          isOutdated: work.isOutdated == true, provisional: work.provisional)
      }, lostReceipts: lostReceipts.map(\.number))
  }
}
