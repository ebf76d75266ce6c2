import LabKit
import Localization

/// What a scenario aims at, as a message of a correct replica shows it.
enum PBFTSituation {
  case correctPrimaryTakesOver
  case partlyExecutedRequestIsCarried
  case takeoverAfterForgery
  case primaryProposesAgain

  var text: Text {
    switch self {
    case .correctPrimaryTakesOver: "a correct primary starts a new view"
    case .partlyExecutedRequestIsCarried:
      "a new view carries over a request that only some correct replicas have executed"
    case .takeoverAfterForgery: "a correct primary starts a view after a forged new-view message"
    case .primaryProposesAgain:
      "a replica becomes the primary again while a request that it proposed is still not prepared"
    }
  }

  func isShown(by message: PBFTMessage, in run: PBFTRun) -> Bool {
    guard case .newView(let announcement) = message else { return false }
    let carried = announcement.prePrepares.map(\.assignment.content.digest)
    switch self {
    case .correctPrimaryTakesOver: return true
    case .partlyExecutedRequestIsCarried:
      let histories = run.nodes.correct.map { run.executions.executed(by: $0).map(\.request.digest) }
      return carried.contains { digest in
        (1..<histories.count).contains(histories.count { $0.contains(digest) })
      }
    case .takeoverAfterForgery: return !run.messages.invalid.newViews.isEmpty
    case .primaryProposesAgain:
      return run.messages.proposed.contains {
        $0.view == announcement.view - run.messages.group.size && $0.digest != .null
          && !carried.contains($0.digest)
      }
    }
  }
}
