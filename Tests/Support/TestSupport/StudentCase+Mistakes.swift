import Runner

extension StudentCase {
  /// Single mistakes in otherwise correct solutions. Most are omissions.
  static let mistakes: [StudentCase] = [
    StudentCase(
      "week1/etcd/heartbeat-commit-not-capped", scenarioID: "1B.followers", seed: 0x77, outcome: .crashed),
    StudentCase("week1/etcd/probe-never-unpaused", scenarioID: "1B.followers", seed: 0x77),
    StudentCase("week1/etcd/read-before-no-op-commits", scenarioID: "1E.fresh", seed: 0x77),
    StudentCase(
      "week2/rendezvous/repair-skips-coordinator", scenarioID: "2D.repair", seed: 0xffff_ff91_0ee6_4b00),
    StudentCase("week2/rendezvous/sync-timer-not-rearmed", scenarioID: "2E.available", seed: 0x77),
    StudentCase("week2/rendezvous/view-not-persisted", scenarioID: "2F.crash", seed: 0x77),
    StudentCase("week2/rendezvous/wrong-context-type", scenarioID: "2D.siblings", seed: 0x77),
    StudentCase("week2/rendezvous/wrong-type-on-disk", scenarioID: "2C.crash", seed: 0x77, outcome: .crashed),
    StudentCase("week2/rendezvous/cart-with-counters", scenarioID: "2D.cart", seed: 0x6113_7e61_4b5f_d3f6),
    StudentCase(
      "byzantine/ticks/early-pre-prepare-dropped", scenarioID: "BD.silent", seed: 0xf13d_2b53_828c_aaee),
    StudentCase(
      "byzantine/ticks/view-changes-of-another-view", scenarioID: "BD.forged", seed: 0xffff_fff7_11be_9511),
    StudentCase(
      "week1/reference/snapshot-merged-into-store", scenarioID: "1E.once", seed: 0x8fbe_470c_847f_99a5),
    StudentCase("week2/reference/one-holder-transfers", scenarioID: "2F.join", seed: 0xfa81_36ce_cc21_e0a4),
    StudentCase(
      "week3/reference/late-refusal-stops-consumer", scenarioID: "3C.chaos", seed: 0x2470_dd81_1266_3afd),
    StudentCase("week4/reference/recovered-lock-has-nobody-to-ask", scenarioID: "4D.between", seed: 0x77),
    StudentCase(
      "byzantine/reference/certificate-repeats-a-prepare", scenarioID: "BD.chaos", seed: 0x8c2e_2c36_3755_3032
    ),
  ]
}
