import LabKit
import Runner
import Workloads

extension StoreClients {
  /// Changes the members while the clients work, and waits until the change is closed. The clients ask members, and, from when
  /// it is closed, the new ones.
  ///
  /// `lost`: members that are lost permanently. `during` is called now and then with how long the change has been open, and
  /// says whether something still keeps nodes from each other. `whenClosing` is called before any node has the closing view.
  func change(
    _ service: ViewService, to members: [Int], lost: [Int] = [],
    during: (_ milliseconds: Int) throws -> Bool = { _ in false }, whenClosing: () throws -> Void = {}
  ) throws {
    // Shrinking may have dropped the crash. A lost node gets no more views, so it would acknowledge writes under its old one.
    try trial.always { for node in lost where trial.isUp[node] { trial.crash(node) } }
    service.open(members, lost: lost)
    try finishChange(service, during: during, whenClosing: whenClosing)
  }

  /// Continues a change until its closing view is settled.
  func finishChange(
    _ service: ViewService, during: (_ milliseconds: Int) throws -> Bool, whenClosing: () throws -> Void = {}
  ) throws {
    if service.next != nil {
      try settle(service, during)
      service.close()
      reachable = service.concerned
      try whenClosing()
    }
    try settle(service, during)
    reachable = service.members
    let departures = service.concerned.filter { !reachable.contains($0) }.compactMap {
      service.settledMicroseconds[$0]
    }
    if let first = departures.min() {
      checker.excuseSloppyWrites(acknowledgedSince: first, maxQuorum: departures.count)
    }
  }

  /// Lets the clients work until every node has settled the current view.
  func settle(_ service: ViewService, _ during: (_ milliseconds: Int) throws -> Bool) throws {
    let start = trial.nowMilliseconds
    var calmSince = start + service.delayMilliseconds.upperBound
    let isSettled = try work(
      polling: {
        if try during(trial.nowMilliseconds - start) { calmSince = trial.nowMilliseconds }
        try service.serve()
        return service.isSettled || trial.nowMilliseconds - calmSince > StoreBounds.settleMilliseconds
      }, withinMilliseconds: 120_000)
    guard isSettled, service.isSettled else {
      throw ViewChecker().notSettled(service)
    }
  }
}
