extension StudentCase {
  /// Learners' habits and bugs from public reports, re-enacted by a model.
  package static let learners: [StudentCase] = [
    StudentCase("week1/python/match-starts-at-one", scenarioID: "1A.idle", seed: 0x1),
    StudentCase("week1/python/commit-scan-stops-at-old-entry", scenarioID: "1B.minority", seed: 0x22),
    StudentCase(
      "week1/python/commit-scan-stops-at-old-entry", scenarioID: "1B.leaders", seed: 0xffff_ff08_8fba_d889),
    StudentCase("week1/python/grant-not-recorded", scenarioID: "1A.idle", seed: 0x1),
    StudentCase(
      "week1/python/follower-keeps-old-vote", scenarioID: "1A.reelect", seed: 0xeeee_ee35_d0af_2292),
    StudentCase(
      "week1/python/class-attribute-through-alias", scenarioID: "1A.idle", seed: 0x1, outcome: .crashed),
    StudentCase("week1/python/dict-messages", scenarioID: "1A.majority", seed: 0xffff_ff08_8fba_d888),
    StudentCase("week1/python/timestamped-logging", scenarioID: "1A.idle", seed: 0x1),
    StudentCase("week1/python/commit-beyond-log", scenarioID: "1A.idle", seed: 0x1),
    StudentCase("week1/python/candidate-stays-candidate", scenarioID: "1A.tie", seed: 0xffff_ff08_8fba_d88f),
    StudentCase("week4/python/unbounded-window", scenarioID: "4A.late", seed: 0x77),
    StudentCase("week3/python/event-after-persist", scenarioID: "3B.between", seed: 0x77),
    StudentCase("week3/python/joined-key", scenarioID: "3B.calm", seed: 0xffff_ff08_8fba_d888),
    StudentCase("week2/python/last-reply-wins", scenarioID: "2C.lag", seed: 0x77),
    StudentCase("week4/reference/unconfirmed-commit-told-aborted", scenarioID: "4D.gone", seed: 0x77),
    StudentCase(
      "week2/reference/reloaded-hints-lie-dormant", scenarioID: "2E.available", seed: 0xffff_ff08_8fba_d888),
    StudentCase(
      "week2/reference/read-of-nothing-repairs-nothing", scenarioID: "2D.repair", seed: 0xffff_ff08_8fba_d889),
    StudentCase(
      "week3/reference/position-carried-to-other-topic", scenarioID: "3C.members", seed: 0x6113_7e61_4b5f_d3f6
    ),
  ]
}
