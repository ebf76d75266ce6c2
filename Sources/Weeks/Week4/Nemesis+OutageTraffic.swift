import Workloads

extension Nemesis.LastingFaults {
  /// Lets clients act 30 times during an outage, because breakers and budgets change only when calls arrive.
  mutating func spreadOverOutages(_ work: @escaping Nemesis.Work) {
    let rounds = 30
    idle = { milliseconds in
      for _ in 0..<rounds { try work(milliseconds / rounds) }
    }
  }
}
