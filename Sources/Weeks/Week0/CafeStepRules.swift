import Checkers
import LabKit
import Runner

extension CafeDescriptions {
  func hasStepRules(for program: String) -> Bool { true }

  func brokenSteps(in run: RunSteps) -> [BrokenStep] { Self.stepRules.flatMap { $0.brokenSteps(in: run) } }

  private static let stepRules: [StepRule<RunSteps>] = [
    StepRule(
      "The client needs a timer to send a request again if a message is lost.",
      concerns: .only([.everyRequestAnswered])
    ) { run in
      let sendCount = run.all.flatMap(\.receivers).count
      let received = run.all.filter { $0.sender != nil }.map(\.input)
      // Stage 0A loses no message, and needs no timer.
      guard Set(received).count < sendCount else { return [] }
      return run.requestsWithoutTimer { (request: CafeRequest) in request.subjects }
    }
  ]
}
