/// The upper and lower bounds of a proxy's retry budget, in hundredths of a retry. Times are in microseconds.
///
/// A proxy may pay for a retry at any time between the failure and the retry, and a shed call may or may not add to the budget.
struct RetryBudgetModel {
  /// A period in which a proxy sent more retries than a full budget and the period's calls cover.
  struct Excess {
    let since: Int
    let retries: Int
    let calls: Int
    let allowed: Int
  }

  private let reserve: Int
  private let percent: Int
  private var arrivals: [Int] = []
  /// For each retry, when the attempt before it failed. In ascending order.
  private var failures: [Int] = []
  /// The balance of a proxy that pays as late as possible, and so loses the most at the cap.
  private var minBalance: Int
  /// False if a proxy that adds fractions in floating point could be slightly below `minBalance`.
  private var isExact: Bool = true

  init(reserve: Int, percent: Int, isFull: Bool) {
    (self.reserve, self.percent) = (reserve, percent)
    minBalance = isFull ? reserve * 100 : 0
  }

  mutating func addCall(at time: Int) {
    arrivals.append(time)
    if percent > 0 { isExact = minBalance + percent > reserve * 100 }
    minBalance = min(reserve * 100, minBalance + percent)
  }

  mutating func discountShedCall() {
    minBalance = max(0, minBalance - percent)
    isExact = isExact && percent == 0
  }

  /// Records a failed attempt that the proxy may have paid for, whether or not it retried.
  mutating func charge() { minBalance = max(0, minBalance - 100) }

  /// Whether the budget surely covers all the retries that may be scheduled and are not charged yet.
  func covers(retries: Int) -> Bool { minBalance > retries * 100 || isExact && minBalance == retries * 100 }

  /// Records a retry, and checks every period that ends now.
  mutating func addRetry(afterFailureAt time: Int) -> Excess? {
    failures.insert(time, at: failures.lastIndex { $0 <= time }.map { $0 + 1 } ?? 0)
    var firstCall = arrivals.count
    for (index, since) in failures.enumerated().reversed() {
      while firstCall > 0, arrivals[firstCall - 1] >= since - ProxyCallState.tick { firstCall -= 1 }
      let (retries, calls) = (failures.count - index, arrivals.count - firstCall)
      let allowed = reserve + percent * calls / 100
      if retries > allowed { return Excess(since: since, retries: retries, calls: calls, allowed: allowed) }
    }
    return nil
  }
}
