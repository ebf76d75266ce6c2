import LabKit
import Runner
import Workloads

extension LogClients {
  /// Lets the clients work for a time or until a broker is down, and returns whether one is.
  func workUntilCrash(withinMilliseconds limit: Int) throws -> Bool {
    try trial.driveClients(
      until: { trial.upNodes.count < trial.nodeCount }, withinMilliseconds: trial.waiting(limit),
      step: { try step(until: trial.nowMilliseconds + trial.moment(before: $0)) })
  }

  /// Crashes a broker before a handler's last write. Then fetches a group's offsets, before another commit can replace a
  /// lost one.
  func crashBeforeLastWrite(andFetch group: ConsumerGroup) throws {
    for node in trial.nodes { trial.planCrashBeforeLastWrite(of: node) }
    _ = try workUntilCrash(withinMilliseconds: 300)
    try endFaults()
    _ = try awaitReply(to: send(.committed(group), to: 1))
  }
}
