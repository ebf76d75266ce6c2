import Checkers

/// A property that the elective checks.
struct ByzantineRule {
  private let name: String
  private let sentence: String
  private let section: String

  static let broadcastAgreement: ByzantineRule = ByzantineRule(
    name: "Broadcast agreement",
    sentence:
      "No two correct nodes deliver different values for one broadcast, even if its origin is faulty.",
    section: "Bracha 1987, 2")
  static let broadcastIntegrity: ByzantineRule = ByzantineRule(
    name: "Broadcast integrity",
    sentence:
      "A correct node delivers a broadcast at most once. If its origin is correct, the value is the one that the origin sent.",
    section: "Bracha 1987, 2")
  static let validity: ByzantineRule = ByzantineRule(
    name: "No progress: a correct broadcast is not delivered",
    sentence:
      "Every correct node delivers what a correct origin broadcasts, even if the faulty nodes stay silent.",
    section: "Bracha 1987, 2")
  static let totality: ByzantineRule = ByzantineRule(
    name: "No progress: only some nodes deliver",
    sentence:
      "If one correct node delivers a broadcast, every correct node does, even if its origin is faulty.",
    section: "Bracha 1987, 2")
  static let oneAssignment: ByzantineRule = ByzantineRule(
    name: "One request per sequence number",
    sentence:
      "In one view, a correct replica proposes or prepares at most one digest for each sequence number.",
    section: "PBFT, 4.2")
  static let validProposal: ByzantineRule = ByzantineRule(
    name: "Only a valid pre-prepare is accepted",
    sentence:
      "A pre-prepare needs the signature of its view's primary, and a request that matches its digest and has its client's signature.",
    section: "PBFT, 4.2")
  static let prepared: ByzantineRule = ByzantineRule(
    name: "A commit needs a prepared certificate",
    sentence:
      "A replica sends a commit only after 2f different backups have signed prepares for the same view, sequence number and digest.",
    section: "PBFT, 4.2")
  static let committed: ByzantineRule = ByzantineRule(
    name: "Execution needs a quorum of commits",
    sentence:
      "A replica executes a request only after 2f + 1 different replicas have committed it with the same view and sequence number.",
    section: "PBFT, 4.2")
  static let order: ByzantineRule = ByzantineRule(
    name: "Replicas execute in the same order",
    sentence:
      "All correct replicas execute the same requests in the order of their sequence numbers, also across view changes.",
    section: "PBFT, 4.5")
  static let once: ByzantineRule = ByzantineRule(
    name: "Each request is executed once",
    sentence:
      "A replica skips a request unless its timestamp is greater than the last that it executed for that client.",
    section: "PBFT, 4.1")
  static let result: ByzantineRule = ByzantineRule(
    name: "A client accepts only a correct result",
    sentence:
      "A client accepts a result once f + 1 different replicas have sent it for the current timestamp, because one of them is correct.",
    section: "PBFT, 4.1")
  static let leftView: ByzantineRule = ByzantineRule(
    name: "No votes in an abandoned view",
    sentence:
      "After its view-change message, a replica sends no pre-prepare, prepare or commit for an earlier view.",
    section: "PBFT, 4.4")
  static let certificates: ByzantineRule = ByzantineRule(
    name: "A view change carries every certificate",
    sentence:
      "A view-change message is signed, and has the newest valid certificate for each sequence number that its sender has committed to.",
    section: "PBFT, 4.4")
  static let newView: ByzantineRule = ByzantineRule(
    name: "A view starts with a valid new-view message",
    sentence:
      "A new-view message has 2f + 1 valid view changes, and proposes again the newest prepared request of each sequence number.",
    section: "PBFT, 4.4")
  static let stable: ByzantineRule = ByzantineRule(
    name: "Faulty replicas cannot force a view change",
    sentence:
      "While the primary is correct and the network is fast, no correct replica asks for another view.",
    section: "PBFT, 4.5")
  static let progress: ByzantineRule = ByzantineRule(
    name: "No progress: a client gets no result",
    sentence: "Once the network is fast, every client gets its results, whatever the faulty replicas do.",
    section: "PBFT, 4.5")

  /// Every rule's sentence, by its name.
  static let sentences: [String: String] = Dictionary(
    uniqueKeysWithValues: [
      broadcastAgreement, broadcastIntegrity, validity, totality, oneAssignment, validProposal, prepared,
      committed, order, once, result, leftView, certificates, newView, stable, progress,
    ].map { ($0.name, $0.sentence) })

  func violation(_ evidence: String) -> Violation {
    Violation(property: name, section: section, evidence: evidence)
  }
}
