import Curriculum
import LabKit
import Localization
import Runner
import Workloads

extension Stage {
  /// 2G: what consistency costs (Abadi, 2012; Attiya, Bar-Noy and Dolev, 1995).
  static let tradeOffs = Stage(
    "2G", "Consistency trade-offs", needs: ["2C"], hours: 3, isBonus: true,
    scenarios: [fast, linearizable, minority],
    chart: TradeOffChart.plan)

  private static let fast = Scenario(
    "2G.fast", "R = 1 and W = 1 while two of three replicas lag by seconds", points: 3,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 16, program: "store",
    clusterSizes: [3, 5], recovers: false,
    workload: { StoreClients($0, StoreBehaviour(keys: 2, quorums: [(1, 1)])) },
    script: { trial, clients in
      for round in 0..<4 {
        let key = round % 2
        let holders = trial.choices.shuffled(try clients.locate(clients.name(of: key), askingNode: 1))
        for slow in holders.prefix(2) { trial.slow(slow) }
        let others = trial.nodes.filter { !holders.prefix(2).contains($0) }
        for client in 0...1 {
          try clients.requireRead(key, by: client, through: trial.choices.element(of: others), nodes: 1)
          try clients.requireWrite(key, by: client, through: trial.choices.element(of: others), nodes: 1)
        }
        trial.setAllLinks(LinkProfile())
      }
      try clients.close()
    })

  private static let linearizable = Scenario(
    "2G.linearizable", "linearizable gets and puts under faults",
    points: 5, bound: "after the faults, each request succeeds within \(StoreBounds.successMilliseconds) ms",
    seeds: 80, program: "store", clusterSizes: [3, 5], fullSeeds: FullSeeds(clusterSizes: [3, 4, 5, 6]),
    recovers: false
  ) { trial in
    Swarm(trial).choosesScript("one-key", oneIn: 2)
      ? RegisterClients(trial, clients: 6, keys: 1) : RegisterClients(trial, clients: 4, keys: 2)
  } script: { trial, clients in
    if clients.keys == 1 { try clients.putWithPartitionBetweenRounds(1) }
    for key in 0...1 { try clients.requireHalfWrittenPut(key) }
    trial.setAllLinks(.harsh)
    for _ in 0..<8 {
      clients.disturb()
      try clients.work(milliseconds: trial.choices.next(in: 100...500))
    }
    try trial.always {
      trial.heal()
      trial.setAllLinks(LinkProfile())
      trial.boot(trial.nodes)
      try clients.work(milliseconds: 300)
      try clients.drain()
      for node in trial.nodes {
        for key in 0...1 {
          try clients.requireSuccess(.get, key, through: node, "all replicas are reachable")
        }
      }
      try clients.checker.checkHistory()
    }
    try trial.handOverIfPlanned()
    try clients.requirePutsThroughEachNode()
  }
  .reaching("a get returns a put whose coordinator crashed before replying")

  private static let minority = Scenario(
    "2G.minority", "linearizable requests succeed only on the majority side", points: 2,
    bound: "each request succeeds within \(StoreBounds.successMilliseconds) ms", seeds: 48, program: "store",
    clusterSizes: [3, 5], fullSeeds: FullSeeds(lastingFaultsOneIn: 4, clusterSizes: [3, 4, 5, 6]),
    recovers: false,
    workload: { RegisterClients($0, clients: 3, keys: 2) }
  ) { trial, clients in
    // Only the faults at the end of this script lose a node.
    if trial.hasLastingFaults { trial.cancelHandOver() }
    for round in 0..<4 {
      let key = round % 2
      let holders = trial.choices.shuffled(try clients.locate(key))
      let few = [holders[0]] + trial.nodes.filter { !holders.contains($0) }.prefix(1)
      let many = trial.nodes.filter { !few.contains($0) }
      trial.partition([few, many])
      for kind in [RegisterClients.Kind.put, .get] {
        try clients.requireSuccess(
          kind, key, through: trial.choices.element(of: many), "two of the key's three replicas are reachable"
        )
        try clients.forbid(
          kind, key, through: trial.choices.element(of: few),
          "only one of the key's three replicas is reachable")
      }
      trial.heal()
      try clients.requireGet(key, through: holders[1], despiteCrashOf: holders[0])
    }
    try clients.injectFaults(rounds: 6, expendable: Array(trial.nodes))
    try trial.withoutHandOver(clients.recover)
  }
  .reaching("a replica crashes right after sending to the coordinator of a pending get")
}
