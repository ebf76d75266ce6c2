import Curriculum
import Foundation
import Languages
import Submissions
import TestSupport
import Testing
import Weeks

struct CatchUpContentTests {
  private let suites = Suites.all.flatMap(\.patchedEditions)

  /// Code that the reference solution has because of a stage, in Swift or in Python.
  private let fragments = [
    "0B": ["\"retry\""], "0C": ["numbers[", "\"saved\""],
    "1B": ["nextIndex", "advanceCommitIndex", "next_index", "advance_commit_index"],
    "1C": ["value(under: \"log\")", "disk[\"log\"]", "disk.get(\"log\""],
    "1D": ["snapshotRequest", "restoreSnapshot", "on_install_snapshot", "restore_snapshot"],
    "1E": ["checkQuorum", "answeredRound", "check_quorum", "answered_round"],
    "1F": ["preVoteRequest", "timeoutNow", "PreVote", "TimeoutNow"],
    "2B": ["pointsPerWeight", "firstPoint(", "bisect_left"],
    "2C": ["receiveOffer", "isAnswered", "on_offer"],
    "2D": ["VersionVector", "struct Dot", "items.formUnion", "class Dot"],
    "2E": ["DigestTree", "handOff", "hand_off_hints"],
    "2F": ["bequeath", "drawUpEstates", "drop_moved_records"],
    "2G": ["look(for", "siblings.suffix(1)", "counters.values.max()", "start_second_round"],
    "3D": ["struct Saga:", "class Saga:"],
    "3E": ["CommandDesk", "struct Balances", "class CommandHandler"], "3F": ["ParcelQueues", "isPaused"],
    "3G": ["StepLedger"],
    "4B": ["RetryBudget", "struct Bulkhead"], "4C": ["KeptPieces", "budgets[part]", "class PieceCache"],
    "4D": ["struct Vault", "struct Journal", "class Journal"],
    "4E": ["afterTroubleOf", "static let abort", "def one_fault"],
    "4F": ["goOnWithUpgrade", "leastDeviation", "continue_upgrade"],
    "BB": ["readies", "announced"], "BC": ["assignedTimestamps", "lastExecuted", "execute_committed"],
    "BD": ["carriedOver", "isViewActive", "startTimerIfStopped", "carried_over", "start_timer_if_stopped"],
  ]

  @Test func `Every stage that another needs has catch-up code in each language`() {
    for suite in suites {
      let available = CatchUpCode.availableStages(of: suite, in: LabProcess.repository)
      #expect(Set(suite.stages.flatMap(\.needs)).subtracting(available) == [], "\(suite.language.name)")
      for stage in available {
        #expect(StepPatches(of: suite, in: LabProcess.repository).patches(of: stage) != [])
      }
    }
  }

  @Test func `No package has code of a later stage`() throws {
    for suite in suites {
      let folder = suite.solutionFolder(in: LabProcess.repository)
      let solution = try SourceFiles.all(in: folder).map {
        try Data(contentsOf: folder.appendingPathComponent($0))
      }
      for last in CatchUpCode.availableStages(of: suite, in: LabProcess.repository) {
        let code = try CatchUpCode(suite, through: last, in: LabProcess.repository)
        for later in suite.stages.map(\.id).drop(while: { $0 <= last }) {
          func found(in files: [Data]) -> [String] {
            fragments[later, default: []].filter { text in
              files.contains { $0.range(of: Data(text.utf8)) != nil }
            }
          }
          #expect(found(in: solution) != [], "\(later) needs a fragment in \(suite.language.name)")
          #expect(found(in: Array(code.files.values)) == [], "\(last) in \(suite.language.name)")
        }
      }
    }
  }
}
