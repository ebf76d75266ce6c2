@_spi(Adversary) import LabKit

extension ContractSamples {
  static func byzantine() throws -> ContractSamples {
    var samples = ContractSamples(module: "broadcast")
    // The engine wraps Python nodes in `Corruptible`, so they never see the adversary.
    samples.unusedTypes = ["AdversaryRequest", "Observation"]
    try samples.addBroadcast()
    samples.module = "pbft"
    try samples.addPBFTMessages()
    samples.addPBFTValues()
    return samples
  }

  private mutating func addBroadcast() throws {
    let (id, pythonID) = (BroadcastID(origin: 2, number: 300), "BroadcastId('n2', 300)")
    add("BroadcastValue", [(BroadcastValue(id, value: "공격"), "BroadcastValue(\(pythonID), '공격')")])
    try addMessages(
      "BroadcastMessage",
      [
        (BroadcastMessage.initial(id, value: "a"), "Initial(\(pythonID), 'a')"),
        (.echo(id, value: ""), "Echo(\(pythonID), '')"), (.ready(id, value: "b"), "Ready(\(pythonID), 'b')"),
      ])
    expect("str(\(pythonID))", equals: "'\(id)'")
    expect("DELIVERY_MS", equals: ByzantineBounds.deliverySeconds * 1_000)
  }

  private static let request = (
    swift: PBFT.Request(client: 5, timestamp: 70, amount: -20), python: "Request('n5', 70, -20)"
  )
  private static let assignment = (
    swift: PBFT.Assignment(view: 1, sequence: 200, digest: request.swift.digest),
    python: "Assignment(1, 200, \(request.python).digest)"
  )
  private static let gap = (
    swift: PBFT.Assignment(view: 2, sequence: 3, digest: .null), python: "Assignment(2, 3, NULL_DIGEST)"
  )

  private static func signed<Content>(_ content: (swift: Content, python: String), by signer: NodeID) -> (
    swift: Signed<Content>, python: String
  ) {
    (Signed(content.swift, by: signer), "sign(\(content.python), Context('\(signer)', PBFTNode._contract))")
  }

  private mutating func addPBFTMessages() throws {
    let request = Self.signed(Self.request, by: 5)
    let (proposed, vote) = (Self.signed(Self.assignment, by: 2), Self.signed(Self.assignment, by: 3))
    let forged = (
      swift: Signed(Self.assignment.swift, by: 4, isValid: false),
      python: "forge(\(Self.assignment.python), 'n4')"
    )
    let proposal = (
      swift: PBFT.PrePrepare(proposed.swift, request: request.swift),
      python: "PrePrepare(\(proposed.python), \(request.python))"
    )
    let gap = Self.signed(Self.gap, by: 3)
    let null = (swift: PBFT.PrePrepare(gap.swift, request: nil), python: "PrePrepare(\(gap.python), None)")
    let certificate = PBFT.Certificate(proposal.swift, prepares: [vote.swift, forged.swift])
    let change = Self.signed(
      (
        PBFT.ViewChange(view: 6, certificates: [certificate]),
        "ViewChange(6, [Certificate(\(proposal.python), [\(vote.python), \(forged.python)])])"
      ), by: 1)
    let empty = Self.signed((PBFT.ViewChange(view: 7, certificates: []), "ViewChange(7, [])"), by: 4)
    let announcement = PBFT.NewView(
      view: 8, viewChanges: [change.swift, empty.swift], prePrepares: [null.swift, proposal.swift])
    try addMessages(
      "PBFTMessage",
      [
        (PBFTMessage.request(request.swift), "RequestMessage(\(request.python))"),
        (.prePrepare(proposal.swift), proposal.python), (.prePrepare(null.swift), null.python),
        (.prepare(vote.swift), "Prepare(\(vote.python))"),
        (.prepare(forged.swift), "Prepare(\(forged.python))"),
        (.commit(Self.assignment.swift), "Commit(\(Self.assignment.python))"),
        (.reply(view: 1, timestamp: 2, total: 666), "Reply(1, 2, 666)"),
        (.viewChange(change.swift), "ViewChangeMessage(\(change.python))"),
        (
          .newView(announcement),
          "NewView(8, [\(change.python), \(empty.python)], [\(null.python), \(proposal.python)])"
        ),
      ])
  }

  private mutating func addPBFTValues() {
    add("PBFTNumber", [(PBFTNumber(-65), "PBFTNumber(-65)")])
    add(
      "PBFTExecution",
      [(PBFTExecution(Self.request.swift, sequence: 9), "PBFTExecution(\(Self.request.python), 9)")])
    // Failure screens find a checker's subjects in a node's fields by these texts.
    expect("str(\(Self.request.python))", equals: "'\(Self.request.swift)'")
    for assignment in [Self.assignment, Self.gap] {
      expect("str(\(assignment.python))", equals: "'\(assignment.swift)'")
    }
    expect("list(PBFTStatus.__slots__)", equals: PBFTStatus.fieldNames)
    expect("MIN_TIMEOUT_MS", equals: ByzantineBounds.timeoutMilliseconds.lowerBound)
    expect("MAX_TIMEOUT_MS", equals: ByzantineBounds.timeoutMilliseconds.upperBound)
    expect("MAX_DELAY_MS", equals: ByzantineBounds.maxDelayMilliseconds)
    expect("PROGRESS_MS", equals: ByzantineBounds.progressSeconds * 1_000)
  }
}
