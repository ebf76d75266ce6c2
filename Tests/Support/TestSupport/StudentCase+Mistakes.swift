import Runner

extension StudentCase {
  /// Single mistakes in otherwise correct solutions. Most are omissions.
  static let mistakes: [StudentCase] = [
    StudentCase(
      name: "week1-heartbeat-commit-not-capped", scenarioID: "1B.followers", seed: 0x77,
      cause: ["heartbeat (term 1, commit 5, round 0)", "commit 0 of 0"],
      mistake: "students/week1-etcd/heartbeat-commit-not-capped.patch", outcome: .crashed),
    StudentCase(
      name: "week1-probe-never-unpaused", scenarioID: "1B.followers", seed: 0x77,
      cause: ["prs[n1]", "paused true", "made up for it"],
      mistake: "students/week1-etcd/probe-never-unpaused.patch"),
    StudentCase(
      name: "week1-read-before-no-op-commits", scenarioID: "1E.fresh", seed: 0x6113_7e61_4b5f_d3f6,
      cause: ["becomes leader", "no-op", "n3     1* 1  3"],
      mistake: "students/week1-etcd/read-before-no-op-commits.patch"),
    StudentCase(
      name: "week2-repair-skips-coordinator", scenarioID: "2D.repair", seed: 0xc13_3960_147d_465e,
      cause: ["Read repair", "client 4 asks n2: get cart0, R = 2", "repairs its own record"],
      mistake: "students/week2-rendezvous/repair-skips-coordinator.patch"),
    StudentCase(
      name: "week2-sync-timer-not-rearmed", scenarioID: "2E.available", seed: 0x77,
      cause: ["timer sync fired at 1115 ms and was never set again"],
      mistake: "students/week2-rendezvous/sync-timer-not-rearmed.patch"),
    StudentCase(
      name: "week2-view-not-persisted", scenarioID: "2F.crash", seed: 0x77,
      cause: ["did not restore", "number: 6 → 0"],
      mistake: "students/week2-rendezvous/view-not-persisted.patch"),
    StudentCase(
      name: "week2-wrong-context-type", scenarioID: "2D.siblings", seed: 0x77,
      cause: ["content(as:) returned nil", "context of its last get"],
      mistake: "students/week2-rendezvous/wrong-context-type.patch"),
    StudentCase(
      name: "week2-wrong-type-on-disk", scenarioID: "2C.crash", seed: 0x77,
      cause: ["on n3", "n3 restarts, boot 3 ✘", "persist r/cart0"],
      mistake: "students/week2-rendezvous/wrong-type-on-disk.patch", outcome: .crashed),
    StudentCase(
      name: "week2-cart-with-counters", scenarioID: "2D.cart", seed: 0x6113_7e61_4b5f_d3f6,
      cause: ["version 15 adds it", "version 30 removes it", "steps[soap]: 2"],
      mistake: "students/week2-rendezvous/CartWithCounters.swift"),
    StudentCase(
      name: "byzantine-early-pre-prepare-dropped", scenarioID: "BD.silent", seed: 0x77,
      cause: ["n3 kept the prePrepare", "server.early"],
      mistake: "students/byzantine/early-pre-prepare-dropped.patch"),
    StudentCase(
      name: "byzantine-view-changes-of-another-view", scenarioID: "BD.forged", seed: 0x1f5c_9acc_c8ac_1522,
      cause: ["is for view 2, not for view 1"],
      mistake: "students/byzantine/view-changes-of-another-view.patch"),
    StudentCase(
      name: "week1-snapshot-merged-into-store", scenarioID: "1E.once", seed: 0x8fbe_470c_847f_99a5,
      cause: ["installs a snapshot", "delete(\"k1\")", "After it took over n2's state"],
      mistake: "bugs/week1/snapshot-merged-into-store.patch"),
    StudentCase(
      name: "week2-one-holder-transfers", scenarioID: "2F.join", seed: 0xfa81_36ce_cc21_e0a4,
      cause: [
        "every holder transfers it", "send record ((versions [], seen [])", "n1: no field shows cart3",
      ],
      mistake: "bugs/week2/one-holder-transfers.patch"),
    StudentCase(
      name: "week3-late-refusal-stops-consumer", scenarioID: "3C.chaos", seed: 0x2470_dd81_1266_3afd,
      cause: ["awaitsAssignment: false → true"], absent: ["made up for it", "did not restore"],
      mistake: "bugs/week3/late-refusal-stops-consumer.patch"),
    StudentCase(
      name: "week4-recovered-lock-has-nobody-to-ask", scenarioID: "4D.between", seed: 0x77,
      cause: ["[0]: a1, [1]: a6}, transaction: n1/1.2", "− routes[n1/1.2]"],
      mistake: "bugs/week4/recovered-lock-has-nobody-to-ask.patch"),
    StudentCase(
      name: "byzantine-certificate-repeats-a-prepare", scenarioID: "BD.chaos", seed: 0x8c2e_2c36_3755_3032,
      cause: ["the prepare from n4 appears 5 times"],
      mistake: "bugs/byzantine/certificate-repeats-a-prepare.patch"),
  ]
}
