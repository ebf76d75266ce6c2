import Curriculum
import Decisions
import Grader
import Intake
import Localization
import Settings
import SharedRecords
import WorkshopAPI

extension GradingQueue {
  /// Makes a provisional result. An error is only logged, because the grading still follows.
  func checkNext(on processor: Int) throws -> Bool {
    let state = classroom.state
    let next = try classroom.provisionalResults.take(
      firstOf: Upload.newest(among: waitingUploads()), where: isDue,
      dropping: { !showsResultAtOnce(of: $0, state) })
    guard let upload = next else { return false }
    do {
      classroom.provisionalResults[upload] = try provisionalResult(of: upload, state, on: processor)
    } catch {
      log(upload, "no provisional result: \(Text(describing: error).english)")
    }
    return true
  }

  private func showsResultAtOnce(of upload: Upload, _ state: Classroom.State) -> Bool {
    guard let item = state.open.work(of: upload), !upload.digests.isEmpty else { return false }
    return state.open.schedule(with: item.scope.week).assignments(in: item).allSatisfy {
      state.settings.showsResultsAtOnce(due: $0.rules.due)
    }
  }

  private func provisionalResult(of upload: Upload, _ state: Classroom.State, on processor: Int) throws
    -> WorkResult.Provisional
  {
    let run = try run(for: upload, state)
    return try run.uploadTerms().reduce(into: WorkResult.Provisional()) { result, terms in
      guard let digest = state.open.digests(of: upload)[terms.suite.week] else { return }
      let check = try run.quickCheck(ofUpload: digest, terms: terms, processor: processor)
      result.builds = result.builds && check.builds
      result.scenarios += check.total
      result.passed += check.passed
      result.failedScenarios += check.failed
    }
  }
}
