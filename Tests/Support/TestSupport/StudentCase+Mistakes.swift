import Runner

extension StudentCase {
  /// Single mistakes in otherwise correct solutions. Most are omissions.
  static let mistakes: [StudentCase] = [
    StudentCase(
      name: "week1-heartbeat-commit-not-capped", scenarioID: "1B.followers", seed: 0x77,
      mistake: "students/week1-etcd/heartbeat-commit-not-capped.patch", outcome: .crashed),
    StudentCase(
      name: "week1-probe-never-unpaused", scenarioID: "1B.followers", seed: 0x77,
      mistake: "students/week1-etcd/probe-never-unpaused.patch"),
    StudentCase(
      name: "week1-read-before-no-op-commits", scenarioID: "1E.fresh", seed: 0x6113_7e61_4b5f_d3f6,
      mistake: "students/week1-etcd/read-before-no-op-commits.patch"),
    StudentCase(
      name: "week2-repair-skips-coordinator", scenarioID: "2D.repair", seed: 0xc13_3960_147d_465e,
      mistake: "students/week2-rendezvous/repair-skips-coordinator.patch"),
    StudentCase(
      name: "week2-sync-timer-not-rearmed", scenarioID: "2E.available", seed: 0x77,
      mistake: "students/week2-rendezvous/sync-timer-not-rearmed.patch"),
    StudentCase(
      name: "week2-view-not-persisted", scenarioID: "2F.crash", seed: 0x77,
      mistake: "students/week2-rendezvous/view-not-persisted.patch"),
    StudentCase(
      name: "week2-wrong-context-type", scenarioID: "2D.siblings", seed: 0x77,
      mistake: "students/week2-rendezvous/wrong-context-type.patch"),
    StudentCase(
      name: "week2-wrong-type-on-disk", scenarioID: "2C.crash", seed: 0x77,
      mistake: "students/week2-rendezvous/wrong-type-on-disk.patch", outcome: .crashed),
    StudentCase(
      name: "week2-cart-with-counters", scenarioID: "2D.cart", seed: 0x6113_7e61_4b5f_d3f6,
      mistake: "students/week2-rendezvous/CartWithCounters.swift"),
    StudentCase(
      name: "byzantine-early-pre-prepare-dropped", scenarioID: "BD.silent", seed: 0x77,
      mistake: "students/byzantine/early-pre-prepare-dropped.patch"),
    StudentCase(
      name: "byzantine-view-changes-of-another-view", scenarioID: "BD.forged", seed: 0x1f5c_9acc_c8ac_1522,
      mistake: "students/byzantine/view-changes-of-another-view.patch"),
    StudentCase(
      name: "week1-snapshot-merged-into-store", scenarioID: "1E.once", seed: 0x8fbe_470c_847f_99a5,
      mistake: "bugs/week1/snapshot-merged-into-store.patch"),
    StudentCase(
      name: "week2-one-holder-transfers", scenarioID: "2F.join", seed: 0xfa81_36ce_cc21_e0a4,
      mistake: "bugs/week2/one-holder-transfers.patch"),
    StudentCase(
      name: "week3-late-refusal-stops-consumer", scenarioID: "3C.chaos", seed: 0x2470_dd81_1266_3afd,
      mistake: "bugs/week3/late-refusal-stops-consumer.patch"),
    StudentCase(
      name: "week4-recovered-lock-has-nobody-to-ask", scenarioID: "4D.between", seed: 0x77,
      mistake: "bugs/week4/recovered-lock-has-nobody-to-ask.patch"),
    StudentCase(
      name: "byzantine-certificate-repeats-a-prepare", scenarioID: "BD.chaos", seed: 0x8c2e_2c36_3755_3032,
      mistake: "bugs/byzantine/certificate-repeats-a-prepare.patch"),
  ]
}
