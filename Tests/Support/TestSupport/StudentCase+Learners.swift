extension StudentCase {
  /// Learners' habits and bugs from public reports, re-enacted by a model.
  static let learners: [StudentCase] = [
    StudentCase(
      name: "week1-match-starts-at-one", scenarioID: "1A.idle", seed: 0x1, release: "090f2ce1",
      mistake: "learners/match-starts-at-one.patch"),
    StudentCase(
      name: "week1-commit-scan-stops-at-old-entry", scenarioID: "1B.minority", seed: 0x1, release: "090f2ce1",
      mistake: "learners/commit-scan-stops-at-old-entry.patch"),
    StudentCase(
      name: "week1-commit-scan-stops-at-old-entry", scenarioID: "1B.leaders", seed: 0xcccc_cc1a_0757_4e2b,
      release: "090f2ce1", mistake: "learners/commit-scan-stops-at-old-entry.patch"),
    StudentCase(
      name: "week1-grant-not-recorded", scenarioID: "1A.idle", seed: 0x1, release: "090f2ce1",
      mistake: "learners/grant-not-recorded.patch"),
    StudentCase(
      name: "week1-follower-keeps-old-vote", scenarioID: "1A.reelect", seed: 0xeeee_ee35_d0af_2292,
      release: "090f2ce1", mistake: "learners/follower-keeps-old-vote.patch"),
    StudentCase(
      name: "week1-class-attribute-through-alias", scenarioID: "1A.idle", seed: 0x1, release: "090f2ce1",
      mistake: "learners/class-attribute-through-alias.patch", outcome: .crashed),
    StudentCase(
      name: "week1-dict-messages", scenarioID: "1A.majority", seed: 0xeeee_ee1a_0757_4e2b,
      release: "090f2ce1", mistake: "learners/dict-messages.patch"),
    StudentCase(
      name: "week1-timestamped-logging", scenarioID: "1A.idle", seed: 0x1, release: "090f2ce1",
      mistake: "learners/timestamped-logging.patch"),
    StudentCase(
      name: "week1-commit-beyond-log", scenarioID: "1A.idle", seed: 0x1, release: "090f2ce1",
      mistake: "learners/commit-beyond-log.patch"),
    StudentCase(
      name: "week1-candidate-stays-candidate", scenarioID: "1A.tie", seed: 0xcccc_cc63_7c0e_1492,
      release: "090f2ce1", mistake: "learners/candidate-stays-candidate.patch"),
    StudentCase(
      name: "week4-unbounded-window", scenarioID: "4A.late", seed: 0x77, release: "090f2ce1",
      mistake: "students/week4-python/patches/unbounded-window.patch"),
    StudentCase(
      name: "week3-event-after-persist", scenarioID: "3B.between", seed: 0x77, release: "090f2ce1",
      mistake: "students/week3-python/patches/event-after-persist.patch"),
    StudentCase(
      name: "week3-joined-key", scenarioID: "3B.calm", seed: 0xcccc_cc61_4b5f_d3f6, release: "090f2ce1",
      mistake: "students/week3-python/patches/joined-key.patch"),
    StudentCase(
      name: "week2-last-reply-wins", scenarioID: "2C.lag", seed: 0x77, release: "090f2ce1",
      mistake: "students/week2-python/patches/last-reply-wins.patch"),
    StudentCase(
      name: "week4-unconfirmed-commit-told-aborted", scenarioID: "4D.gone", seed: 0x77, release: "090f2ce1",
      mistake: "bugs/week4/unconfirmed-commit-told-aborted.patch"),
    StudentCase(
      name: "week2-reloaded-hints-lie-dormant", scenarioID: "2E.available", seed: 0xeeee_eeb4_f13e_935d,
      release: "090f2ce1", mistake: "bugs/week2/reloaded-hints-lie-dormant.patch"),
    StudentCase(
      name: "week2-read-of-nothing-repairs-nothing", scenarioID: "2D.repair", seed: 0xeeee_ee71_94d6_2425,
      release: "090f2ce1", mistake: "bugs/week2/read-of-nothing-repairs-nothing.patch"),
    StudentCase(
      name: "week3-position-carried-to-other-topic", scenarioID: "3C.members", seed: 0x6113_7e61_4b5f_d3f6,
      release: "090f2ce1", mistake: "bugs/week3/position-carried-to-other-topic.patch"),
  ]
}
