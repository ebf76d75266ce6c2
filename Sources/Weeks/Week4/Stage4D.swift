import Checkers
import Curriculum
import LabKit
import Runner
import WeekSupport
import Workloads

extension Stage {
  /// 4D: the bank (Bernstein, Hadzilacos and Goodman, "Concurrency Control and Recovery in Database Systems", 1987; Jepsen's
  /// workload "bank").
  static let bank = Stage(
    "4D", "Distributed transactions", needs: [], hours: 10,
    scenarios: [alone, transfers, funds, linked, between, gone, snapshot, serial, long])

  private static let settleBound: Text =
    "reply to every request within \(BankBounds.settleMilliseconds / 1_000) s after the last fault"
  private static let answerBound: Text = "reply to every request within \(BankBounds.answerMilliseconds) ms"

  private static let alone = Scenario(
    "4D.alone", "clients send requests one at a time", points: 3, bound: answerBound, program: "bank",
    clusterSizes: [BankBounds.nodes], fullSeeds: FullSeeds(handsOver: false),
    workload: { BankClients($0, isCalm: true) },
    script: { trial, clients in
      clients.habits = .init(transfers: 4, readings: 1, transactions: 2, cents: 1...150)
      if Swarm(trial).shapeHas("drawn-habits") {
        clients.habits = BankHabits(Swarm(trial))
        (clients.habits.repeatsPercent, clients.habits.repeatsNotes) = (0, true)
      }
      for _ in 0..<25 { try clients.askAlone() }
    })

  private static let transfers = Scenario(
    "4D.transfers", "concurrent transfers and reads of all balances", points: 5,
    bound: "at least \(BankBounds.donePercent)% of transfers succeed; \(answerBound)", seeds: 32,
    program: "bank",
    clusterSizes: [BankBounds.nodes], fullSeeds: nil,
    workload: { BankClients($0, clients: 5, isCalm: true) },
    script: { trial, clients in
      clients.habits = .init(transfers: 6, readings: 1, cents: 1...20, restMilliseconds: 0...200)
      try clients.work(milliseconds: 3_000)
      try clients.settle()
      try trial.always { try clients.checker.requireTransfers() }
    })

  private static let funds = Scenario(
    "4D.funds", "concurrent transfers compete for the same funds", points: 3, bound: answerBound,
    seeds: 32, program: "bank", clusterSizes: [BankBounds.nodes],
    workload: { BankClients($0, isCalm: true) },
    script: { trial, clients in
      clients.homeCheckPeriod = nil
      clients.habits = .init(transfers: 6, readings: 1, cents: 50...100, restMilliseconds: 0...30)
      try clients.spendTwice()
      for _ in 0..<3 {
        clients.habits.accounts = (0..<3).map { _ in trial.choices.element(of: AccountID.all) }
        try clients.work(milliseconds: 500)
      }
    })

  private static let linked = Scenario(
    "4D.linked", "two concurrent withdrawals from two linked accounts", points: 3, bound: answerBound,
    seeds: 48, program: "bank", clusterSizes: [BankBounds.nodes],
    workload: { BankClients($0, isCalm: true, level: .serializable) }
  ) { trial, clients in
    clients.homeCheckPeriod = nil
    let accounts = Swarm(trial).shapeHas("any-pairs") ? trial.choices.shuffled(AccountID.all) : AccountID.all
    for number in stride(from: 1, to: BankBounds.accounts, by: 2) {
      try clients.withdraw(from: [accounts[number - 1], accounts[number]])
    }
  }.reaching("two withdrawals from linked accounts overlap")

  private static let between = Scenario(
    "4D.between", "nodes crash between any two effects", points: 4, bound: settleBound, seeds: 96,
    program: "bank",
    clusterSizes: [BankBounds.nodes], fullSeeds: FullSeeds(lastingFaultsOneIn: 4),
    workload: { BankClients($0) }
  ) { trial, clients in
    let swarm = Swarm(trial)
    if swarm.shapeHas("crowd", oneIn: 8) {
      trial.cancelHandOver()
      return try trial.always { try clients.retryAfterCrowd() }
    }
    let crashesBeforeLastWrite = swarm.shapeHas("crash-before-last-write")
    if crashesBeforeLastWrite { trial.cancelHandOver() }
    clients.habits = .init(transfers: 4, readings: 1, transactions: 1, repeatsPercent: 20)
    for _ in 0..<6 {
      if crashesBeforeLastWrite { trial.planCrashBeforeLastWrite(of: trial.choices.next(in: trial.nodes)) }
      for _ in 0..<trial.choices.next(in: 1...2) {
        trial.planCrash(
          of: trial.choices.next(in: trial.nodes),
          at: trial.choices.element(of: [.persisted, .sent, .replied]),
          occurrence: trial.choices.next(in: 1...12))
      }
      try clients.work(milliseconds: trial.choices.next(in: 100...700))
      if clients.hasInterruptedRequest { trial.reachSituation() }
      try trial.endCrashes()
      try clients.work(milliseconds: trial.choices.next(in: 100...700))
    }
    if trial.takes(.fault) { try trial.always { try clients.transferAcrossRestart() } }
  }.reaching("a coordinator crashes between a request and its reply")

  private static let gone = Scenario(
    "4D.gone", "a node crashes while replying and stays down for long", points: 3, bound: settleBound,
    program: "bank", clusterSizes: [BankBounds.nodes],
    workload: { BankClients($0) }
  ) { trial, clients in
    clients.habits = .init(transfers: 5, readings: 1, restMilliseconds: 0...500)
    let swarm = Swarm(trial)
    if let victim = swarm.shape("long-outage", BankClients.Role?.none, or: nil, .coordinator, .participant) {
      trial.cancelHandOver()
      try clients.interruptTransfer(at: victim)
      try trial.wait(
        milliseconds: swarm.shape("downtime", 150_000, or: 620_000),
        work: { try clients.work(milliseconds: $0) })
      try clients.work(milliseconds: 1_000)
      if clients.hasInterruptedRequest { trial.reachSituation() }
      return
    }
    // A promise holds for a minute as well. Nobody asks for anything then: soon every client would wait for who is gone.
    // Not in every run: a minute is long for nodes that look at the time every few milliseconds.
    let waitsAMinute = trial.choices.chance(partsPerMillion: 500_000)
    if waitsAMinute {
      trial.planCrashAfterFirstWrite(of: trial.choices.next(in: trial.nodes), at: .replied)
      try clients.work(milliseconds: 500)
      try trial.wait(milliseconds: 60_000, work: { try clients.work(milliseconds: $0) })
      try clients.work(milliseconds: 5_000)
      try trial.endCrashes()
      try clients.work(milliseconds: 500)
    }
    for _ in 0..<(waitsAMinute ? 1 : 2) {
      trial.planCrash(
        of: trial.choices.next(in: trial.nodes), at: .replied, occurrence: trial.choices.next(in: 1...5))
      // Somebody may hear of a decision only when the one who made it has begun anew.
      let away = trial.choices.next(in: trial.nodes)
      if trial.choices.chance(partsPerMillion: 500_000) { trial.isolate([away]) }
      try clients.work(milliseconds: trial.choices.next(in: 3_000...15_000))
      if clients.hasInterruptedRequest { trial.reachSituation() }
      try trial.endCrashes()
      try clients.work(milliseconds: trial.choices.next(in: 10...200))
      trial.heal()
      try clients.work(milliseconds: trial.choices.next(in: 500...2_000))
    }
  }.reaching("a coordinator crashes between a request and its reply")

  private static let snapshot = Scenario(
    "4D.snapshot", "reads and appends under faults: snapshot isolation", points: 3,
    bound: settleBound, seeds: 32, program: "bank", clusterSizes: [BankBounds.nodes],
    workload: { BankClients($0, level: .snapshotIsolation) }, script: transact
  )

  private static let serial = Scenario(
    "4D.serial", "reads and appends under faults: serializability", points: 3, bound: settleBound,
    program: "bank", clusterSizes: [BankBounds.nodes], workload: { BankClients($0, level: .serializable) },
    script: transact
  )

  private static func transact(_ trial: Trial, _ clients: BankClients) throws {
    clients.habits = .init(
      transactions: 1, accounts: Array(AccountID.all.prefix(4)), restMilliseconds: 0...40)
    if Swarm(trial).shapeHas("drawn-accounts") {
      let drawn = BankHabits(Swarm(trial, phase: 1))
      (clients.habits.accounts, clients.habits.maxSteps) = (drawn.accounts, drawn.maxSteps)
    }
    if clients.checker.level == .serializable { try clients.restartUnderReadLock() }
    for _ in 0..<2 {
      try clients.work(milliseconds: 500)
      if trial.choices.chance(partsPerMillion: 500_000) { trial.setAllLinks(.harsh) }
      try clients.work(milliseconds: 500)
      trial.setAllLinks(LinkProfile())
      trial.planCrash(
        of: trial.choices.next(in: trial.nodes), at: .persisted, occurrence: trial.choices.next(in: 1...12))
      try clients.work(milliseconds: 500)
      try trial.endCrashes()
    }
  }

  private static let long = Scenario(
    "4D.long", "five minutes of transfers, reads and faults", points: 3, bound: settleBound, seeds: 10,
    program: "bank", clusterSizes: [BankBounds.nodes], isShrunk: false,
    fullSeeds: FullSeeds(handsOver: false, lastingFaultsOneIn: 1), workload: { BankClients($0) },
    script: { trial, clients in
      // With so few seeds, a sample could miss the check.
      clients.homeCheckPeriod = 1
      if trial.hasLastingFaults { return try endureLastingFaults(clients) }
      for phase in 0..<20 {
        let swarm = Swarm(trial, phase: phase)
        clients.habits = .init(
          transfers: 5, readings: swarm.rate("reads", 1, or: 5),
          accounts: swarm.setting("accounts", AccountID.all, or: Array(AccountID.all.prefix(2))),
          restMilliseconds: 0...3_000, repeatsPercent: swarm.rate("retries", 10, or: 50))
        try Nemesis(swarm, FaultTargets(allOf: trial))
          .run(rounds: 6, milliseconds: 200...3_000) { try clients.work(milliseconds: $0) }
        try clients.endFaults()
        try clients.work(milliseconds: max(1_000, (phase + 1) * 15_000 - trial.nowMilliseconds))
      }
    })

  /// A busier bank than usual, so that an outage or a slowdown begins with transactions in progress.
  private static func endureLastingFaults(_ clients: BankClients) throws {
    for phase in 0..<2 {
      let swarm = Swarm(clients.trial, phase: phase)
      clients.habits = .init(
        transfers: 5, readings: 1, transactions: 1,
        accounts: swarm.setting("accounts", AccountID.all, or: Array(AccountID.all.prefix(2))),
        restMilliseconds: 0...600, repeatsPercent: swarm.rate("retries", 10, or: 50))
      clients.addOneTimeClients(6)
      try Nemesis(swarm, FaultTargets(allOf: clients.trial))
        .run(rounds: 4, milliseconds: 200...1_000) { try clients.work(milliseconds: $0) }
      try clients.endFaults()
      try clients.work(milliseconds: 3_000)
    }
  }
}
