import Checkers
import LabKit

/// Whether what cannot be delivered is put aside without harm to the rest: in order for each key, after a bounded number of
/// attempts, and lost nowhere (Hohpe and Woolf, "Enterprise Integration Patterns", 2003: dead letter channel).
public struct ParcelRules: Sendable {
  /// A parcel that was rejected fewer times than this is not given up.
  public let leastAttempts: Int
  /// No parcel may be rejected more often than this; nil if that is not judged.
  public let mostAttempts: Int?
  /// Whether who hands parcels over may hear of a rejection twice.
  public let mayHearTwice: Bool
  /// The parcels of each customer, in the order in which they are to go out.
  private var parcels: [String: [String]] = [:]
  /// How many of them have gone out.
  private var taken: [String: Int] = [:]
  private var rejections: [String: [Violation.Witness]] = [:]
  /// The parcels of each customer that were given up, and those behind them, as they came among the dead letters first.
  private var letters: [String: [String]] = [:]
  /// The customers whose parcels were handed over again: letters of theirs may come late.
  private var redriven: Set<String> = []

  public init(leastAttempts: Int, mostAttempts: Int?, mayHearTwice: Bool = false) {
    self.mayHearTwice = mayHearTwice
    self.leastAttempts = leastAttempts
    self.mostAttempts = mostAttempts
  }

  // MARK: As it happens

  /// Another parcel is to go out.
  public mutating func expect(_ id: String, of customer: String) { parcels[customer, default: []].append(id) }

  /// The carrier has taken a parcel.
  public mutating func noteTaken(_ id: String, of customer: String) throws(Violation) {
    let all = parcels[customer] ?? []
    let next = taken[customer] ?? 0
    guard all.contains(id) else {
      throw Violation(
        .onlyParcelsFromTheLogAreDispatched,
        seen: "The carrier accepted parcel \(id) of \(customer), but the log has no such parcel.",
        subjects: [Subject(.value, id), Subject(.key, customer)])
    }
    guard next < all.count, all[next] == id else {
      throw Violation(
        .parcelsAreDeliveredInOrderPerCustomer,
        seen: next < all.count
          ? "The carrier accepted parcel \(id) of \(customer), but the next parcel in log order is \(all[next])."
          : "The carrier accepted parcel \(id) of \(customer) a second time.",
        subjects: (all.dropFirst(next).prefix(1) + [id]).map { Subject(.value, $0) } + [
          Subject(.key, customer)
        ])
    }
    taken[customer] = next + 1
  }

  /// The carrier has rejected a parcel.
  public mutating func noteRejected(_ id: String, atMicroseconds time: Int) throws(Violation) {
    rejections[id, default: []].append(.event(node: .carrier, microseconds: time))
    guard let mostAttempts, let count = rejections[id]?.count, count > mostAttempts else { return }
    throw Violation(
      .retriesAreBounded,
      seen: "Parcel \(id) was rejected \(count) times, which exceeds the retry limit.",
      subjects: [Subject(.value, id)], witnesses: rejections[id] ?? [])
  }

  /// A parcel is a dead letter, for the first time or again.
  public mutating func noteLetter(_ id: String, of customer: String) throws(Violation) {
    let all = parcels[customer] ?? []
    guard let place = all.firstIndex(of: id) else {
      throw Violation(
        .onlyParcelsFromTheLogAreDispatched,
        seen: "Parcel \(id) of \(customer) was dead-lettered, but the log has no such parcel.",
        subjects: [Subject(.value, id), Subject(.key, customer)])
    }
    let known = letters[customer] ?? []
    guard !known.contains(id) else { return }
    letters[customer] = known + [id]
    // The first of them was given up; the others follow it, in their order.
    if let last = known.last, let before = all.firstIndex(of: last) {
      guard place > before else {
        throw Violation(
          .deadLettersAreInOrderPerCustomer,
          seen:
            "Parcel \(id) of \(customer) was dead-lettered after \(last), but it precedes that parcel in the log.",
          subjects: [Subject(.value, id), Subject(.value, last), Subject(.key, customer)])
      }
      // Whatever lies between the two has gone out, or has to be there first.
      guard let missing = all[(before + 1)..<place].first(where: { !hasGoneOut($0, of: customer) }) else {
        return
      }
      throw Violation(
        .deadLettersAreInOrderPerCustomer,
        seen:
          "Parcel \(id) of \(customer) was dead-lettered before \(missing), which precedes it in the log.",
        subjects: [Subject(.value, missing), Subject(.value, id), Subject(.key, customer)])
    }
    let count = rejections[id]?.count ?? 0
    guard count * (mayHearTwice ? 2 : 1) < leastAttempts, !redriven.contains(customer) else { return }
    throw Violation(
      .deliverableParcelsAreNotDeadLettered,
      seen: """
        Parcel \(id) of \(customer) was dead-lettered after only \(count) rejections, and no earlier \
        parcel was blocking it. A parcel with fewer than \(leastAttempts) rejections must be retried.
        """,
      subjects: [Subject(.value, id), Subject(.key, customer)], witnesses: rejections[id] ?? [])
  }

  private func hasGoneOut(_ id: String, of customer: String) -> Bool {
    (parcels[customer] ?? []).prefix(taken[customer] ?? 0).contains(id)
  }

  /// An operator lets a customer's parcels be handed over again.
  public mutating func redrive(_ customer: String) {
    for id in parcels[customer] ?? [] { rejections[id] = nil }
    redriven.insert(customer)
  }

  public var takenCount: Int { taken.values.reduce(0, +) }

  // MARK: In the end

  /// How many of a customer's parcels have not gone out.
  public func waiting(of customer: String) -> Int { (parcels[customer] ?? []).count - (taken[customer] ?? 0) }

  /// How many parcels a customer has from this one on.
  func count(from id: String, of customer: String) -> Int {
    (parcels[customer] ?? []).drop { $0 != id }.count
  }

  /// Judges what has become of all parcels.
  ///
  /// - Parameters:
  ///   - refused: the parcels that the carrier never takes.
  ///   - letters: the dead letters, in their order.
  public func checkEnd(refused: Set<String>, letters: [(id: String, customer: String)]) -> Verdict {
    for (customer, all) in parcels.sorted(by: { $0.key < $1.key }) {
      let gone = taken[customer] ?? 0
      let end = all.firstIndex { refused.contains($0) } ?? all.count
      guard gone >= end else {
        return .violated(
          Violation(
            .deliverableParcelsAreDelivered,
            seen:
              "Parcel \(all[gone]) of \(customer) was not delivered, although the carrier would accept it.",
            subjects: [Subject(.value, all[gone]), Subject(.key, customer)]))
      }
      let written = letters.filter { $0.customer == customer }.map(\.id)
      let held = all[end...]
      if let missing = held.first(where: { !written.contains($0) }) {
        return .violated(
          Violation(
            .undeliverableParcelsAreDeadLettered,
            seen: missing == held.first
              ? "The carrier always rejects parcel \(missing) of \(customer), but it is not in the dead-letter queue."
              : """
              Parcel \(missing) of \(customer) is blocked behind \(all[end]), but it is not in the dead-letter \
              queue.
              """,
            subjects: [Subject(.value, missing), Subject(.key, customer)]))
      }
      if !redriven.contains(customer), let wrong = written.first(where: { !held.contains($0) }) {
        return .violated(
          Violation(
            .onlyHeldBackParcelsAreDeadLettered,
            seen: all[..<end].contains(wrong)
              ? "Parcel \(wrong) of \(customer) is in the dead-letter queue, but the carrier accepted it."
              : "Parcel \(wrong) of \(customer) is in the dead-letter queue, but the log has no such parcel.",
            subjects: [Subject(.value, wrong), Subject(.key, customer)]))
      }
      let order = held.compactMap { written.firstIndex(of: $0) }
      if order != order.sorted() {
        return .violated(
          Violation(
            .deadLettersAreInOrderPerCustomer,
            seen: """
              The dead letters of \(customer) are in the order \(written.joined(separator: ", ")), but their \
              order in the log is \(held.joined(separator: ", ")).
              """,
            subjects: [Subject(.key, customer)]))
      }
    }
    return .holds
  }
}
