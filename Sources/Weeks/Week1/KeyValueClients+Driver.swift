import LabKit
import Runner
import Workloads

extension KeyValueClients: StageDriver {
  func takeOver() throws {
    let swarm = Swarm(cluster.trial)
    resume(with: ClientBehaviour(swarm))
    try endureFaults(swarm, rounds: 6)
  }

  /// Works while the nemesis runs, then ends the faults and checks the history.
  func endureFaults(_ swarm: Swarm, rounds: Int) throws {
    try cluster.nemesis(swarm).run(rounds: rounds, milliseconds: 20...600) {
      try work(milliseconds: $0 * cluster.slowness)
    }
    try cluster.trial.always {
      try cluster.endFaults()
      if cluster.trial.isComposed {
        try finishAll()
        try cluster.requireSettling()
        isClosing = false
      }
      try work(untilAnswered: 20)
      try close()
    }
  }

  /// Repeats old writes before it reads every key, so that a lost session shows as well as a lost value.
  func audit() throws {
    try awaitOverdueReplies()
    try cluster.trial.restartForAudit(cluster.survivors)
    let leader = try cluster.awaitLeader()
    try repeatCompletedWrites(at: leader)
    turn(0, to: leader)
    for key in Set(cluster.trial.clientOperations.map(\.input.key)).sorted() {
      open(.get(key), by: 0)
      try finishAll()
    }
    try judge()
  }
}
