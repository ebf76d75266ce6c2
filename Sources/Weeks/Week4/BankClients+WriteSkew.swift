import LabKit
import Runner
import WeekSupport
import Workloads

extension BankClients {
  /// Restarts the home of an account that one request only reads, while that request cannot reach the account that it changes.
  /// A second request does the reverse meanwhile, so both commit if the restart has lost the read lock.
  func restartUnderReadLock() throws {
    let nodes = trial.choices.shuffled(Array(trial.nodes))
    let accounts = nodes.prefix(2).map { node in
      trial.choices.element(of: AccountID.all.filter { $0.home.number == node })
    }
    let total = accounts.reduce(0) { $0 + ledger.balance(of: "\($1)") }
    let withdraws = trial.chance(percent: 50) && total > 0
    func operation(reading read: AccountID, changing changed: AccountID) -> BankOperation {
      if withdraws { return .withdrawLinked(cents: total / 2 + 1, from: changed, linked: read) }
      lastNote += 1
      return .transaction([.read(read), .append(lastNote, to: changed)])
    }
    guard trial.takes(.fault) else { return }
    try trial.always {
      trial.command(.cut(from: nodes[2], to: nodes[1], true))
      ask(operation(reading: accounts[0], changing: accounts[1]), nodes[2], by: 0)
      try trial.advance(milliseconds: 40)
      trial.crash(nodes[0])
      try run.raiseTheFallen()
      ask(operation(reading: accounts[1], changing: accounts[0]), nodes[3], by: 1)
      try trial.advance(milliseconds: 100)
      trial.heal()
      try settle()
    }
  }
}
