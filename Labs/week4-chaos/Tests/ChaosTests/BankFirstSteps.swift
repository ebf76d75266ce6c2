import Chaos
import LabKit
import Testing

/// Local tests for stage 4D. `lab test` checks much more.
@Suite(.serialized) struct BankFirstSteps {
  let a1 = AccountID(1)
  let a2 = AccountID(2)
  let a3 = AccountID(3)

  @Test func aTransferMovesMoney() throws {
    let bank = try BankCluster()
    #expect(try bank.ask(.transfer(cents: 30, from: a1, to: a2)) == .done)
    #expect(try bank.balances()?.prefix(3) == [70, 130, 100])
    #expect(try bank.ask(.transfer(cents: 71, from: a1, to: a2), at: 3) == .refused)
    #expect(try bank.balances()?.reduce(0, +) == 1_000)
  }

  @Test func aTransferToOneselfChangesNothing() throws {
    let bank = try BankCluster()
    #expect(try bank.ask(.transfer(cents: 30, from: a1, to: a1)) == .done)
    #expect(try bank.balances() == AccountID.all.map { _ in 100 })
  }

  @Test func linkedAccountsCoverAWithdrawal() throws {
    let bank = try BankCluster()
    #expect(try bank.ask(.withdrawLinked(cents: 150, from: a1, linked: a2)) == .done)
    #expect(try bank.ask(.withdrawLinked(cents: 51, from: a2, linked: a1)) == .refused)
    #expect(try bank.balances()?.prefix(2) == [-50, 100])
  }

  @Test func aTransactionReadsWhatItHasAdded() throws {
    let bank = try BankCluster()
    #expect(try bank.ask(.transaction([.append(1, to: a3), .read(a3), .append(2, to: a3)])) == .notes([[1]]))
    #expect(try bank.ask(.transaction([.read(a3), .read(a1)]), at: 4) == .notes([[1, 2], []]))
  }

  @Test func whatIsAskedAgainHappensOnce() throws {
    let bank = try BankCluster()
    let request = BankRequest(client: 7, number: 1, .transfer(cents: 10, from: a1, to: a2))
    for _ in 0..<3 {
      let copy = try bank.begin(request, at: 2)
      try bank.advance(milliseconds: BankBounds.answerMilliseconds)
      #expect(bank.reply(to: copy) == .done)
    }
    #expect(try bank.balances()?.prefix(2) == [90, 110])
  }

  @Test(arguments: 1...5) func noMoneyIsMadeOrLostByACrash(seed: UInt64) throws {
    let bank = try BankCluster(seed: seed)
    let request = BankRequest(client: 7, number: 1, .transfer(cents: 10, from: a2, to: a3))
    _ = try bank.begin(request, at: 1)
    try bank.advance(milliseconds: 10 * Int(seed))
    for node in [1, 2] {
      try bank.world.perform(.crash(node: node))
      try bank.world.perform(.boot(node: node))
    }
    let copy = try bank.begin(request, at: 1)
    try bank.advance(milliseconds: BankBounds.settleMilliseconds)
    #expect(bank.reply(to: copy) == .done)
    #expect(try bank.balances()?.prefix(3) == [100, 90, 110])
  }
}
