import LabKit
import Runner
import Testing

/// Each rule of weeks 2 to 4 finds a wrong step, and accepts the nearest correct one.
struct ServiceStepRuleTests {
  private let partition = Partition("orders", 0)
  private let tea = Order(item: "tea", quantity: 1)
  private let transfer = BankRequest(
    client: 1, number: 1, .transfer(cents: 5, from: AccountID(1), to: AccountID(2)))

  /// n2 polls one record, and then commits an offset.
  private func consume(in run: inout StepScript, persists: Bool, commits offset: Int) throws {
    let record = LogRecord(offset: 0, key: "o1", value: OrderEvent.cancelled(id: "o1").value)
    try run.send(ServiceMessage.ask(.poll(partition, from: 0, limit: 5), call: 1), from: 2)
    try run.send(
      ServiceMessage.answer(.records([record], next: 1), call: 1), from: 1, to: 2, on: run.lastMessage)
    run.step(2, run.lastMessage, persists ? [.persist] : [])
    let commit = LogRequest.commit(
      ConsumerGroup("g", of: "orders"), member: "m", generation: 1, offsets: [0: offset])
    try run.send(ServiceMessage.ask(commit, call: 2), from: 2)
  }

  @Test(arguments: [true, false]) func `A read has no quorum`(isWrong: Bool) throws {
    var run = StepScript("store")
    run.ask(1, StoreRequest.get("k", .strict(2)))
    run.step(isWrong ? 1 : 2, run.lastMessage)
    run.step(1, run.lastMessage, [.reply(request: 0, body: StoreReply.found([], .none).wireBytes)])
    try run.expect("different nodes", at: 2, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A coordinator has no timer`(isWrong: Bool) throws {
    var run = StepScript("store")
    run.ask(1, StoreRequest.get("k", .strict(2)), [.send(to: 2, body: nil)], hasTimer: !isWrong)
    try run.expect("needs a timer", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An append is not persisted`(isWrong: Bool) throws {
    var run = StepScript("log")
    run.ask(
      1, LogRequest.append(topic: "orders", key: "k", value: "v"), isWrong ? [] : [.persist],
      reply: LogReply.appended(partition, offset: 0))
    run.step(1, .start)
    try run.expect("persists a result", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An order is not persisted`(isWrong: Bool) throws {
    var run = StepScript("orders")
    run.ask(
      3, OrderRequest.place(user: "u", key: "k", tea), isWrong ? [] : [.persist],
      reply: OrderReply.placed(id: "o1", cents: 1))
    run.step(3, .start)
    try run.expect("persists a result", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A saga is not persisted`(isWrong: Bool) throws {
    var run = StepScript("saga")
    run.ask(5, SagaRequest.start(order: "o1"), isWrong ? [] : [.persist], reply: SagaReply.started)
    run.step(5, .start)
    try run.expect("persists a result", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `Two users' keys conflict`(isWrong: Bool) throws {
    var run = StepScript("orders")
    run.ask(3, OrderRequest.place(user: isWrong ? "v" : "u", key: "k", tea))
    run.ask(
      3, OrderRequest.place(user: "u", key: "k", Order(item: "cup", quantity: 1)), reply: OrderReply.conflict)
    try run.expect("same user", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A consumer stops polling`(isWrong: Bool) throws {
    var run = StepScript("inventory")
    run.step(2, hasTimer: !isWrong)
    try run.expect("needs a timer", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A commit passes what was read`(isWrong: Bool) throws {
    var run = StepScript("inventory")
    try consume(in: &run, persists: true, commits: isWrong ? 2 : 1)
    try run.expect("only what it has processed", at: 3, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A commit comes without a persist`(isWrong: Bool) throws {
    var run = StepScript("inventory")
    try consume(in: &run, persists: !isWrong, commits: 1)
    run.step(2, .start)
    try run.expect("before it commits", at: 3, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A charge gets a second id`(isWrong: Bool) throws {
    var run = StepScript("payments")
    for id in ["t1", isWrong ? "t2" : "t1"] {
      try run.send(ServiceMessage.transfer(Transfer(id: id, order: "o1", user: "u", cents: 1)), from: 3)
    }
    try run.expect("one id", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An order gets a second saga`(isWrong: Bool) throws {
    var run = StepScript("saga")
    for saga in ["s1", isWrong ? "s2" : "s1"] {
      try run.send(ServiceMessage.perform(SagaAction(saga: saga, order: "o1", step: .payment)), from: 5)
    }
    try run.expect("keeps its saga id", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A saga goes on after compensating`(isWrong: Bool) throws {
    var run = StepScript("saga")
    try run.send(
      ServiceMessage.compensate(SagaAction(saga: "s1", order: isWrong ? "o1" : "o2", step: .payment)), from: 5
    )
    try run.send(ServiceMessage.perform(SagaAction(saga: "s1", order: "o1", step: .inventory)), from: 5)
    try run.expect("no further step", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A call has no timer`(isWrong: Bool) throws {
    var run = StepScript("breaker")
    run.ask(
      3, CallerRequest.call(service: NodeID(1), question: "c1"), [.send(to: 1, body: nil)], hasTimer: !isWrong
    )
    try run.expect("needs a timer", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A restart reuses a call's number`(isWrong: Bool) throws {
    var run = StepScript("breaker")
    try run.send(CallMessage.ask(question: "c1", call: 1), from: 3)
    try run.send(CallMessage.ask(question: "c2", call: isWrong ? 1 : 2), from: 3, on: .start)
    try run.expect("must differ", at: 1, if: isWrong)
  }

  @Test(arguments: [true, false]) func `A transfer is not persisted`(isWrong: Bool) throws {
    var run = StepScript("bank")
    run.ask(1, transfer, isWrong ? [] : [.persist], reply: BankReply.done)
    run.step(1, .start)
    try run.expect("persists a result", at: 0, if: isWrong)
  }

  @Test(arguments: [true, false]) func `An aborted transfer takes effect`(isWrong: Bool) throws {
    var run = StepScript("bank")
    run.ask(1, transfer, reply: isWrong ? BankReply.aborted : BankReply.done)
    let balances = [BankBounds.initialCents - 5, BankBounds.initialCents + 5]
    run.ask(1, BankRequest(client: 2, number: 1, .readAll), reply: BankReply.balances(balances))
    try run.expect("never take effect", at: 0, if: isWrong)
  }
}
