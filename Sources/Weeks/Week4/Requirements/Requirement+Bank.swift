import Checkers

extension Requirement {
  /// The requirements of stage 4D.
  static let ofBank: [Requirement] = [
    .bankRequestAnswered, .idleBankServes, .bankAnswerFitsRequest, .conservationOfMoney, .noOverdraft,
    .writesApplyExactlyOnce, .readsSeeAcknowledgedWrites, .notesAppendedExactlyOnce, .sequentialRequests,
    .refusalNeedsInsufficientFunds, .retriedRequestAppliesOnce, .linkedAccountsNotOverdrawn,
    .transfersSucceed, .bankSnapshotIsolation, .bankSerializability,
    .accountsAreStoredAtHome, .everyParticipantPrepares,
  ]

  static let accountsAreStoredAtHome: Requirement = Requirement(
    "accounts-stored-at-home", stage: "4D", title: "Accounts are stored at their homes",
    sentence:
      "Each account must be on the disk of its home node, so that no node has to store the whole bank.")

  static let everyParticipantPrepares: Requirement = Requirement(
    "every-participant-prepares", stage: "4D", title: "Every participant prepares", source: "Bernstein, 7.4",
    sentence: "A transaction may commit only after the home of each account that it changes has prepared it.")

  static let bankRequestAnswered: Requirement = Requirement(
    "request-answered", stage: "4D", kind: .progress, title: "No progress: a request is never answered",
    sentence: """
      A node must reply to every request, even if only with `.aborted`: within 5 s if there are no \
      faults, and otherwise within 15 s of the last fault.
      """)

  static let idleBankServes: Requirement = Requirement(
    "idle-bank-serves", stage: "4D", kind: .progress,
    title: "No progress: an idle bank does not serve a request",
    sentence: "With no faults and no other active client, a request must neither abort nor hang.",
    advice: "So every earlier transaction must end and release its locks, also after a crash.")

  static let bankAnswerFitsRequest: Requirement = Requirement(
    "answer-fits-request", stage: "4D", title: "The answer fits the request",
    sentence: """
      A reply must be one that the contract allows for its request. For example, a read returns all \
      balances, or one list per read step.
      """)

  static let conservationOfMoney: Requirement = Requirement(
    "conservation-of-money", stage: "4D", title: "Conservation of money", source: "Jepsen, bank",
    sentence: """
      A read of all accounts must show the correct total, because each transfer changes both of its \
      accounts atomically and exactly once.
      """)

  static let noOverdraft: Requirement = Requirement(
    "no-overdraft", stage: "4D", title: "Conservation of money",
    heading: "No balance is negative", source: "Jepsen, bank",
    sentence: """
      A transfer must never make a balance negative, even if concurrent transfers compete for the same \
      funds.
      """)

  static let writesApplyExactlyOnce: Requirement = Requirement(
    "writes-apply-exactly-once", stage: "4D", title: "Acknowledged writes apply exactly once",
    source: "Jepsen, bank",
    sentence: """
      Once no request is in flight, the accounts must reflect each acknowledged write exactly once, \
      before and after a restart.
      """)

  static let readsSeeAcknowledgedWrites: Requirement = Requirement(
    "reads-see-acknowledged-writes", stage: "4D", title: "Acknowledged writes apply exactly once",
    heading: "Reads reflect exactly the committed writes",
    source: "Jepsen, bank",
    sentence: """
      A read must reflect, exactly once, every write that was acknowledged before the read began, and no \
      write that was refused or aborted.
      """)

  static let notesAppendedExactlyOnce: Requirement = Requirement(
    "notes-appended-exactly-once", stage: "4D", title: "Acknowledged writes apply exactly once",
    heading: "An account holds exactly the committed notes",
    sentence: """
      An account must hold each note of a committed transaction exactly once, and no note of an aborted \
      one, before and after a restart.
      """)

  static let sequentialRequests: Requirement = Requirement(
    "sequential-requests", stage: "4D", title: "Sequential requests see all earlier writes",
    sentence: """
      When requests run one at a time, nothing conflicts, so each reply must be the one that the \
      contract defines for the state that all earlier requests produced.
      """)

  static let refusalNeedsInsufficientFunds: Requirement = Requirement(
    "refusal-needs-insufficient-funds", stage: "4D", title: "Only insufficient funds cause a refusal",
    sentence: "Refuse a transfer only if the source account holds less than the amount.",
    advice: "If you cannot determine the balance, abort instead.")

  static let retriedRequestAppliesOnce: Requirement = Requirement(
    "retried-request-applies-once", stage: "4D", title: "A retried request takes effect once",
    sentence: """
      A client that gets no reply retries with the same request number. The request must take effect \
      once and get the same reply.
      """)

  static let linkedAccountsNotOverdrawn: Requirement = Requirement(
    "linked-accounts-not-overdrawn", stage: "4D", title: "Linked accounts never total below 0",
    sentence: """
      A withdrawal succeeds only if the two linked accounts together cover it, even with concurrent \
      withdrawals. This rules out write skew.
      """)

  static let transfersSucceed: Requirement = Requirement(
    "transfers-succeed", stage: "4D", kind: .budget, title: "Enough transfers succeed",
    sentence: """
      When there are no faults, at least half of the transfers must succeed instead of being refused or \
      aborted.
      """)

  static let bankSnapshotIsolation: Requirement = Requirement(
    "snapshot-isolation", stage: "4D", title: "Snapshot isolation",
    sentence: """
      A transaction must read one consistent snapshot of committed data plus its own earlier steps, and \
      two concurrent transactions must not both change the same account.
      """)

  static let bankSerializability: Requirement = Requirement(
    "serializability", stage: "4D", title: "Serializability",
    sentence: "Committed transactions must read and write as if they had run one at a time, in some order.")
}
