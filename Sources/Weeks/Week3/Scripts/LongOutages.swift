import LabKit
import Runner
import Workloads

extension Trial {
  private static let yearMicroseconds: Int = 366 * 24 * 3_600 * 1_000_000

  /// Waits long enough that bounded retries give up, backoffs grow and caches expire.
  func waitLong(work: Nemesis.Work = { _ in }) throws {
    try wait(milliseconds: Swarm(self).shape("long-wait", 90_000, in: 3_000...300_000), work: work)
  }

  /// Sets the wall clocks of some nodes a year ahead, so that whatever has a time to live expires.
  func skipYear(at nodes: some Sequence<Int>) {
    for node in nodes {
      command(.setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: Self.yearMicroseconds))
    }
  }
}

extension Workload {
  /// A script that cuts off one of the nodes for a long time while the service has work for it. The partition stays in effect.
  func holdOutage(ofOneOf nodes: [Int]) throws {
    trial.cancelHandOver()
    guard trial.faultScript.isEmpty else { return }
    try trial.endFaults()
    try work(milliseconds: 300)
    trial.isolate([trial.choices.element(of: nodes)])
    try work(milliseconds: 600)
    try trial.waitLong { try work(milliseconds: $0) }
    trial.note(situation: "long-outage")
  }
}

extension Swarm {
  /// The most requests or events between one and its retry. It exceeds the usual cache sizes of 1,000 and 1,024.
  static let maxNewerRequests: Int = 1_100
}
