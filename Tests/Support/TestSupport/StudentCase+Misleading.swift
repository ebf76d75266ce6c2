extension StudentCase {
  /// Mistakes whose screens can easily point the wrong way.
  static let misleading: [StudentCase] = [
    StudentCase(
      name: "week3-own-rejection-after-restart-ignored", scenarioID: "3F.chaos", seed: 0xcccc_cce4_3917_7e7b,
      release: "1873d537", mistake: "students/week3-ticks/patches/own-rejection-after-restart-ignored.patch"),
    StudentCase(
      name: "week3-refusal-on-earlier-read", scenarioID: "3E.between", seed: 0x8e19_a1c2_6c7a_37d6,
      release: "1873d537", mistake: "students/week3-ticks/patches/refusal-on-earlier-read.patch"),
    StudentCase(
      name: "week3-dlq-cursor-kept", scenarioID: "3F.redrive", seed: 0x8a8c_0db4_f13e_935d,
      release: "1873d537", mistake: "students/week3-ticks/patches/dlq-cursor-kept.patch"),
    StudentCase(
      name: "week3-strikes-not-reset", scenarioID: "3F.calm", seed: 0x7574_72d0_907e_5f1d,
      release: "1873d537", mistake: "students/week3-ticks/patches/strikes-not-reset.patch"),
    StudentCase(
      name: "week1-persist-only-when-longer", scenarioID: "1C.restart", seed: 0xcccc_ccb5_4d51_a491,
      release: "1873d537", mistake: "students/week1-python/patches/persist-only-when-longer.patch"),
    StudentCase(
      name: "week1-shared-progress", scenarioID: "1B.agree", seed: 0x77,
      release: "1873d537", mistake: "students/week1-python/patches/shared-progress.patch"),
    StudentCase(
      name: "week1-votes-carry-over", scenarioID: "1A.reelect", seed: 0x77,
      release: "1873d537", mistake: "students/week1-python/patches/votes-carry-over.patch"),
    StudentCase(
      name: "week1-deposed-leader-no-timer", scenarioID: "1A.seven", seed: 0x7f24_3307_8d1f_c693,
      release: "1873d537", mistake: "students/week1-python/patches/deposed-leader-no-timer.patch"),
    StudentCase(
      name: "week1-stale-snapshot-not-answered", scenarioID: "1D.laggard", seed: 0xcccc_cc61_4b5f_d3f6,
      release: "1873d537", mistake: "bugs/week1/stale-snapshot-not-answered.patch"),
  ]
}
