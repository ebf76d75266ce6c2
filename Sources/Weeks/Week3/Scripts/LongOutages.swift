import LabKit
import Runner
import Workloads

extension Trial {
  /// Waits long enough that bounded retries give up, backoffs grow and caches expire.
  func waitLong(work: Nemesis.Work = { _ in }) throws {
    try wait(milliseconds: 1_000 * choices.element(of: [20, 60, 120, 120]), work: work)
  }
}

extension Workload {
  /// In an extended seed, cuts off one of the nodes for a long time while the service has work for it. The partition stays
  /// in effect.
  func holdOutage(ofOneOf nodes: [Int]) throws {
    guard trial.isExtended, trial.faultScript.isEmpty else { return }
    try trial.endFaults()
    try work(milliseconds: 300)
    trial.isolate([trial.choices.element(of: nodes)])
    try work(milliseconds: 600)
    try trial.waitLong { try work(milliseconds: $0) }
    trial.note(situation: "long-outage")
  }
}
