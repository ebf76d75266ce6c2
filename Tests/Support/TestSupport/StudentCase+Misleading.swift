extension StudentCase {
  /// Mistakes whose screens can easily point the wrong way.
  static let misleading: [StudentCase] = [
    StudentCase(
      "week3/ticks/own-rejection-after-restart-ignored", scenarioID: "3F.chaos", seed: 0xffff_ff08_8fba_d88c),
    StudentCase(
      "week3/ticks/refusal-on-earlier-read", scenarioID: "3E.conflict", seed: 0xeec8_5752_d901_f4e8),
    StudentCase("week3/ticks/dlq-cursor-kept", scenarioID: "3F.redrive", seed: 0xcccc_cc61_4b5f_d3f6),
    StudentCase("week3/ticks/strikes-not-reset", scenarioID: "3F.calm", seed: 0x8a8c_0db4_f13e_935d),
    StudentCase(
      "week1/python/persist-only-when-longer", scenarioID: "1C.restart", seed: 0xffff_ff1b_3a1a_226f),
    StudentCase("week1/python/shared-progress", scenarioID: "1B.agree", seed: 0x77),
    StudentCase("week1/python/votes-carry-over", scenarioID: "1A.reelect", seed: 0x77),
    StudentCase("week1/python/deposed-leader-no-timer", scenarioID: "1A.seven", seed: 0x7f24_3307_8d1f_c693),
    StudentCase("week1/reference/stale-snapshot-not-answered", scenarioID: "1D.laggard", seed: 0x1),
  ]
}
