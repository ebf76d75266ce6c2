import Checkers

extension Requirement {
  /// What stages BC and BD require.
  static let pbft: [Requirement] = [
    oneAssignment, validProposal, prepared, committed, order, once, reply, result, progress,
    everyReplicaExecutes, leftView, certificates,
    validCertificates, newView, invalidCertificateIgnored, verifiedNewView, carriedAssignments, stable,
    viewProgress, noRunningAhead, joining, firstTimeout, growingTimeout,
  ]

  static let oneAssignment: Requirement = Requirement(
    "one-request-per-sequence-number", stage: "BC", title: "One request per sequence number",
    source: "PBFT, 4.2",
    sentence:
      "In one view, a correct replica proposes or prepares at most one digest for each sequence number.")

  static let validProposal: Requirement = Requirement(
    "only-a-valid-pre-prepare-is-accepted", stage: "BC", title: "Only a valid pre-prepare is accepted",
    source: "PBFT, 4.2",
    sentence: """
      A pre-prepare needs the signature of its view's primary, and a request that matches its digest and \
      has its client's signature, or no request and the null digest.
      """)

  static let prepared: Requirement = Requirement(
    "a-commit-needs-a-prepared-certificate", stage: "BC", title: "A commit needs a prepared certificate",
    source: "PBFT, 4.2",
    sentence: """
      A replica sends a commit only after 2f different backups have signed prepares for the same view, \
      sequence number and digest.
      """)

  static let committed: Requirement = Requirement(
    "execution-needs-a-quorum-of-commits", stage: "BC", title: "Execution needs a quorum of commits",
    source: "PBFT, 4.2",
    sentence: """
      A replica executes a request only after 2f + 1 different replicas have sent a commit for it with \
      the same view and sequence number.
      """)

  static let order: Requirement = Requirement(
    "replicas-execute-in-the-same-order", stage: "BC", title: "Replicas execute in the same order",
    source: "PBFT, 4.5",
    sentence: """
      Replicas execute in the order of sequence numbers, also across view changes. Of any two correct \
      replicas, one has executed a prefix of what the other has.
      """)

  static let once: Requirement = Requirement(
    "each-request-is-executed-once", stage: "BC", title: "Each request is executed once", source: "PBFT, 4.1",
    sentence: """
      A replica skips a request unless its timestamp is greater than the last that it executed for that \
      client.
      """)

  static let reply: Requirement = Requirement(
    "a-reply-has-the-total-after-its-request", stage: "BC", title: "A client accepts only a correct result",
    heading: "A replica replies with the result it computed",
    source: "PBFT, 4.1",
    sentence: """
      A replica replies only after executing the request, and with the total right after it, also when it \
      repeats a reply.
      """)

  static let result: Requirement = Requirement(
    "a-client-accepts-only-a-correct-result", stage: "BC", title: "A client accepts only a correct result",
    source: "PBFT, 4.1",
    sentence: """
      A client accepts a result once f + 1 different replicas have sent it for the current timestamp, \
      because one of them is correct.
      """)

  static let progress: Requirement = Requirement(
    "no-progress-a-client-gets-no-result", stage: "BC", kind: .progress,
    title: "No progress: a client gets no result", source: "PBFT, 4.5",
    sentence: "Once the network is fast, every client gets its results, whatever the faulty replicas do.")

  static let everyReplicaExecutes: Requirement = Requirement(
    "no-progress-a-replica-does-not-execute", stage: "BC", kind: .progress,
    title: "No progress: a replica does not execute", source: "PBFT, 4.2",
    sentence: """
      If the primary of view 0 is correct and the network is always fast, every correct replica executes \
      every request, the primary too.
      """)

  static let leftView: Requirement = Requirement(
    "no-votes-in-an-abandoned-view", stage: "BD", title: "No votes in an abandoned view", source: "PBFT, 4.4",
    sentence: """
      After its view-change message, a replica sends no pre-prepare, prepare or commit for an earlier \
      view.
      """)

  static let certificates: Requirement = Requirement(
    "a-view-change-carries-every-certificate", stage: "BD", title: "A view change carries every certificate",
    source: "PBFT, 4.4",
    sentence: """
      A view-change message is signed, and has the newest valid certificate for each sequence number \
      that its sender has sent a commit for.
      """)

  static let validCertificates: Requirement = Requirement(
    "a-view-change-has-valid-certificates", stage: "BD", title: "A view change carries every certificate",
    heading: "A view change carries only valid certificates",
    source: "PBFT, 4.4",
    sentence: """
      Each certificate that a replica sends has a valid pre-prepare, and valid prepares for the same \
      assignment from 2f different backups.
      """)

  static let newView: Requirement = Requirement(
    "a-view-starts-with-a-valid-new-view-message", stage: "BD",
    title: "A view starts with a valid new-view message", source: "PBFT, 4.4",
    sentence: """
      A new-view message has 2f + 1 valid view changes, and proposes again the newest prepared request \
      of each sequence number.
      """)

  static let invalidCertificateIgnored: Requirement = Requirement(
    "an-invalid-certificate-is-ignored", stage: "BD", title: "A view starts with a valid new-view message",
    heading: "A new primary ignores invalid certificates",
    source: "PBFT, 4.4",
    sentence: """
      The new primary ignores a certificate unless it has a valid pre-prepare, and valid prepares for \
      the same assignment from 2f different backups.
      """)

  static let verifiedNewView: Requirement = Requirement(
    "a-new-view-message-is-verified", stage: "BD", title: "A view starts with a valid new-view message",
    heading: "No votes without a valid new-view message",
    source: "PBFT, 4.4",
    sentence: """
      A replica votes in a new view only after verifying its new-view message: the sender, valid view \
      changes for that view from 2f + 1 replicas, and the pre-prepares that follow from them.
      """)

  static let carriedAssignments: Requirement = Requirement(
    "a-new-view-keeps-its-assignments", stage: "BD", title: "A view starts with a valid new-view message",
    heading: "A view keeps its new-view message's assignments",
    source: "PBFT, 4.4",
    sentence: """
      A sequence number that the new-view message assigns keeps that request throughout the view. The \
      primary continues after the last of them.
      """)

  static let stable: Requirement = Requirement(
    "faulty-replicas-cannot-force-a-view-change", stage: "BD",
    title: "Faulty replicas cannot force a view change",
    heading: "A correct primary keeps its view", source: "PBFT, 4.5",
    sentence:
      "While the primary is correct and the network is fast, no correct replica asks for another view.")

  static let viewProgress: Requirement = Requirement(
    "no-progress-a-correct-primarys-view-stalls", stage: "BD", kind: .progress,
    title: "No progress: a correct primary's view stalls", source: "PBFT, 4.5",
    sentence: "While the primary is correct and the network is fast, its view executes the waiting requests.")

  static let noRunningAhead: Requirement = Requirement(
    "a-lone-replica-does-not-run-ahead", stage: "BD", title: "A lone replica does not run ahead",
    source: "PBFT, 4.5.2",
    sentence: """
      A replica gives up on the view that it waits for only after 2f + 1 replicas have asked for that view \
      or a later one, or to join f + 1 replicas in a later one.
      """)

  static let joining: Requirement = Requirement(
    "a-replica-skips-views-only-to-join", stage: "BD", title: "Faulty replicas cannot force a view change",
    heading: "A replica skips views only to join f + 1 others",
    source: "PBFT, 4.5.2",
    sentence: """
      A replica asks for a view beyond the next one only if f + 1 replicas have asked for that view or a \
      later one.
      """)

  static let firstTimeout: Requirement = Requirement(
    "a-silent-primary-is-suspected-in-time", stage: "BD", title: "A silent primary is suspected in time",
    source: "PBFT, 4.4",
    sentence: """
      If the primary of view 0 stays silent on a fast network, a replica asks for a new view within 3 s of \
      the first request that a client sends to all.
      """)

  static let growingTimeout: Requirement = Requirement(
    "no-progress-on-a-slow-network", stage: "BD", kind: .progress, title: "No progress on a slow network",
    source: "PBFT, 4.5.2",
    sentence: """
      The timeout doubles each time that it fires, so a client gets its result within 300 s even if the \
      network stays slow.
      """)
}
