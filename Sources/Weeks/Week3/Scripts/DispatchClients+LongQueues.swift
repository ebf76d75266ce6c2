import LabKit
import Runner
import Workloads

/// Scripts with many parcels of one customer. Those go out one at a time, so the deadlines grow with their number.
extension DispatchClients {
  /// Holds back and redrives many parcels. A parcel that arrives afterwards is not held back, and is no dead letter.
  func redriveLongQueue() throws {
    let customer = trial.choices.element(of: customers)
    try holdBackAndRedrive(Swarm(trial).shape("held-back-parcels", 120, in: 1...300), of: customer)
    let id = nextParcelID
    addParcel(for: customer)
    try settle()
    try pass(milliseconds: 500)
    try checker.requireNoDeadLetter(for: Parcel(id: id, customer: customer))
  }

  /// Floods the service with the parcels of a customer who was once redriven. They count as in flight like any others.
  func floodRedrivenCustomer() throws {
    let customer = trial.choices.element(of: customers)
    let count = 2 * DispatchBounds.mostInHand
    try holdBackAndRedrive(1, of: customer)
    arrange(.work(milliseconds: 10))
    for _ in 0..<count { addParcel(for: customer) }
    try settle(withinMilliseconds: deadline(forParcels: count))
  }

  private func holdBackAndRedrive(_ count: Int, of customer: String) throws {
    poisonNextParcel(of: customer)
    for _ in 0..<count { addParcel(for: customer) }
    try settle(withinMilliseconds: deadline(forParcels: count))
    fixAndRedrive(customer)
    try settle(withinMilliseconds: deadline(forParcels: count))
    // The service has had time to see that the carrier has accepted them all.
    try pass(milliseconds: 1_000)
    checker.recordRecovery(of: customer)
  }

  private func deadline(forParcels count: Int) -> Int { DispatchBounds.calmMilliseconds + 500 * count }
}
