import LabKit

extension ContractSamples {
  static func week3() throws -> ContractSamples {
    var samples = ContractSamples(module: "events.log")
    samples.addLog()
    samples.addOrders()
    samples.addConsumers()
    samples.addSaga()
    samples.addAccounts()
    samples.addDispatch()
    samples.addChoreography()
    samples.addProvidedNodes()
    try samples.addServiceMessages()
    return samples
  }

  private mutating func addLog() {
    add("LogRequest", Week3Values.logRequests)
    add("LogReply", Week3Values.logReplies)
    expectConstants([
      "PARTITION_COUNT": LogBounds.partitions, "MAX_REPLY_MS": LogBounds.answerMilliseconds,
      "MAX_SUCCESS_MS": LogBounds.successMilliseconds, "MAX_APPEND_MS": LogBounds.placingMilliseconds,
      "MIN_SESSION_MS": LogBounds.sessionMilliseconds, "MAX_SESSION_MS": LogBounds.expiryMilliseconds,
    ])
    var random = RandomStream(seed: 3)
    for _ in 0..<50 {
      let key = random.element(of: ["o", "ana", "열쇠"]) + "\(random.next(in: 0...9_999))"
      expect("hash_text('\(key)')", equals: stableHash(key))
      let (left, right) = (
        Partition(key, random.next(in: 0...3)), Partition(random.element(of: [key, "o"]), 2)
      )
      expect("str(Partition('\(key)', \(left.number)))", equals: "'\(left)'")
      expect(
        "Partition('\(key)', \(left.number)) < Partition('\(right.topic)', 2)", equals: left < right ? 1 : 0)
    }
    expect("str(ConsumerGroup('g', 't'))", equals: "'\(ConsumerGroup("g", of: "t"))'")
  }

  private mutating func addOrders() {
    module = "events.orders"
    let order = Order(item: "차", quantity: 2)
    let placed = PlacedOrder(id: "o1", user: "ana", key: "k", order: order, cents: 900)
    var cancelled = placed
    cancelled.isCancelled = true
    let fields = "'o1', 'ana', 'k', Order('차', 2), 900"
    add(
      "OrderRequest",
      [
        (OrderRequest.place(user: "ana", key: "k", order), "Place(user='ana', key='k', order=Order('차', 2))"),
        (.cancel(id: "o1"), "Cancel('o1')"), (.orders, "ListOrders()"),
      ])
    add(
      "OrderReply",
      [
        (OrderReply.placed(id: "o1", cents: 900), "Placed('o1', 900)"), (.conflict, "Conflict()"),
        (.cancelled, "Cancelled()"), (.noSuchOrder, "NoSuchOrder()"),
        (.orders([placed, cancelled]), "Orders([PlacedOrder(\(fields)), PlacedOrder(\(fields), True)])"),
      ])
    expectConstants([
      "MAX_REPLY_MS": OrderBounds.answerMilliseconds, "MAX_PUBLISH_MS": OrderBounds.calmPublishMilliseconds,
      "MAX_RECOVERY_MS": OrderBounds.publishMilliseconds,
    ])
    expect("ORDERS_TOPIC, RETURNS_TOPIC", equals: "'\(OrderEvent.topic)', '\(OrderEvent.returnsTopic)'")
    var random = RandomStream(seed: 3)
    for _ in 0..<300 {
      let id = "o\(random.next(in: 1...99))"
      let order = Order(
        item: random.element(of: ["tea", "차", "green tea"]), quantity: random.next(in: 1...9))
      let placed = PlacedOrder(
        id: id, user: random.element(of: ["ana", "b,n", ""]), key: "k", order: order,
        cents: random.next(in: -9...99_999))
      let event = random.element(of: [
        OrderEvent.placed(placed), .placed(placed), .cancelled(id: id), .returned(id: id),
      ])
      expect("\(event.python).key, \(event.python).value", equals: "'\(event.key)', '\(event.value)'")
      let record = LogRecord(offset: 0, key: id, value: random.damaged(event.value))
      expect("OrderEvent.from_record(\(record.python))", equals: OrderEvent(record)?.python ?? "None")
    }
    for cents in ["9223372036854775807", "9223372036854775808", "-9223372036854775808", "+7", "1_0", "٣"] {
      let record = LogRecord(offset: 0, key: "o1", value: "placed o1: 1 tea for ana, \(cents) cents")
      expect("OrderEvent.from_record(\(record.python))", equals: OrderEvent(record)?.python ?? "None")
    }
  }

  private mutating func addConsumers() {
    module = "events.consumers"
    add("TotalsRequest", [(TotalsRequest(), "TotalsRequest()")])
    add("TotalsReply", [(TotalsReply(["tea": -2, "book": 300]), "TotalsReply({'tea': -2, 'book': 300})")])
    expectConstants([
      "MAX_REPLY_MS": ConsumerBounds.answerMilliseconds, "MAX_PROCESSING_MS": ConsumerBounds.calmMilliseconds,
      "MAX_RECOVERY_MS": ConsumerBounds.settleMilliseconds,
    ])
    expect("list(map(str, INVENTORY_GROUPS))", equals: ConsumerGroup.inventory.map(\.description))
    expect("list(map(str, PAYMENTS_GROUPS))", equals: ConsumerGroup.payments.map(\.description))
  }

  private mutating func addSaga() {
    module = "events.saga"
    add(
      "SagaRequest",
      [(SagaRequest.start(order: "o1"), "Start('o1')"), (.outcome(order: "o2"), "GetOutcome('o2')")])
    add(
      "SagaReply",
      [
        (SagaReply.started, "Started()"), (.running, "Running()"), (.completed, "Completed()"),
        (.cancelled, "Cancelled()"), (.noSuchOrder, "NoSuchOrder()"),
      ])
    add("SagaStep", SagaStep.allCases.map { ($0, $0.python) })
    add("SagaAction", [(SagaAction(.payment, of: "o1"), "SagaAction.for_order('o1', SagaStep.PAYMENT)")])
    for step in SagaStep.allCases {
      expect("\(step.python).participant", equals: "'\(step.participant)'")
      expect("\(step.python).is_compensable", equals: step.isCompensable ? "True" : "False")
      expect("\(step.python).next", equals: step.next?.python ?? "None")
      expect("\(step.python).previous", equals: step.previous?.python ?? "None")
      expect("\(step.python).topic, str(\(step.python))", equals: "'\(step.topic)', '\(step)'")
    }
    expectConstants([
      "MAX_REPLY_MS": SagaBounds.answerMilliseconds, "MAX_COMPLETION_MS": SagaBounds.calmMilliseconds,
      "MIN_STEP_TIMEOUT_MS": SagaBounds.patienceMilliseconds,
      "MAX_DECISION_MS": SagaBounds.decisionMilliseconds,
      "MAX_RECOVERY_MS": SagaBounds.settleMilliseconds,
    ])
  }

  private mutating func addAccounts() {
    module = "events.accounts"
    add(
      "AccountRequest",
      [
        (
          AccountRequest.command(.deposit(cents: 5), account: "ana", id: "c1"),
          "Execute(Deposit(5), account='ana', id='c1')"
        ),
        (.command(.withdraw(cents: 700), account: "ben", id: "c2"), "Execute(Withdraw(700), 'ben', 'c2')"),
        (.balance(account: "ana", atLeastVersion: 3), "GetBalance('ana', 3)"), (.total, "GetTotal()"),
        (.rebuild, "Rebuild()"),
      ])
    add(
      "AccountReply",
      [
        (AccountReply.done(version: 4), "Done(4)"), (.insufficient, "Insufficient()"),
        (.balance(cents: 700, version: 3), "Balance(cents=700, version=3)"),
        (.total(cents: 900, position: 8), "Total(cents=900, position=8)"), (.rebuilding, "Rebuilding()"),
      ])
    expectConstants([
      "PAGE_SIZE": StoreQuestion.pageSize, "MIN_LETTER_CENTS": Letter.leastCents,
      "MAX_REPLY_MS": AccountBounds.answerMilliseconds, "MAX_STALENESS_MS": AccountBounds.freshMilliseconds,
      "MAX_LETTER_MS": AccountBounds.letterMilliseconds, "MAX_REBUILD_MS": AccountBounds.rebuildMilliseconds,
      "MAX_RECOVERY_MS": AccountBounds.settleMilliseconds, "MAX_REREAD_EVENTS": AccountBounds.mostReadAgain,
    ])
  }

  private mutating func addDispatch() {
    module = "events.dispatch"
    add(
      "DispatchRequest",
      [
        (DispatchRequest.redrive(customer: "ana"), "Redrive('ana')"),
        (.heldBack(customer: "ben"), "GetHeldBack('ben')"),
      ])
    add("DispatchReply", [(DispatchReply.redriving, "Redriving()"), (.heldBack(3), "HeldBack(3)")])
    expectConstants([
      "MIN_REJECTIONS": DispatchBounds.leastAttempts, "MAX_REJECTIONS": DispatchBounds.mostAttempts,
      "MAX_IN_FLIGHT": DispatchBounds.mostInHand, "MAX_REPLY_MS": DispatchBounds.answerMilliseconds,
      "MAX_DISPATCH_MS": DispatchBounds.calmMilliseconds,
      "MAX_RECOVERY_MS": DispatchBounds.settleMilliseconds,
    ])
    expect("PARCELS_TOPIC, DEAD_LETTERS_TOPIC", equals: "'\(Parcel.topic)', '\(Parcel.deadLetters)'")
    expect("str(DISPATCH_GROUP)", equals: "'\(ConsumerGroup.dispatch)'")
  }

  private mutating func addChoreography() {
    module = "events.choreography"
    expectConstants([
      "MIN_STEP_TIMEOUT_MS": ChoreographyBounds.patienceMilliseconds,
      "MAX_CANCEL_MS": ChoreographyBounds.cancelMilliseconds,
      "MAX_DECISION_MS": ChoreographyBounds.decisionMilliseconds,
      "MAX_RECOVERY_MS": ChoreographyBounds.settleMilliseconds,
    ])
    var random = RandomStream(seed: 3)
    for _ in 0..<100 {
      let (step, order) = (random.element(of: SagaStep.allCases), "o\(random.next(in: 1...99))")
      let event = random.element(of: [StepEvent.done(step, order: order), .cancelled(step, order: order)])
      expect("\(event.python).value", equals: "'\(event.value)'")
      let record = LogRecord(offset: 0, key: order, value: random.damaged(event.value))
      expect("StepEvent.from_record(\(record.python))", equals: StepEvent(record)?.python ?? "None")
    }
  }

  private mutating func addProvidedNodes() {
    module = "events.provided"
    let (record, event, letter) = (Week3Values.record, Week3Values.event, Week3Values.letter)
    let logRecord = LogRecord(offset: 7, key: "ana", value: "p1")
    add(
      "LogOutput",
      [
        (LogNews.read(Partition("t", 1), next: 9), "PartitionPolled(Partition('t', 1), 9)"),
        (.appended(logRecord, topic: "t"), "RecordAppended(\(logRecord.python), 't')"),
      ])
    add("GetPrice", [(PriceRequest(item: "tea"), "GetPrice('tea')")])
    add("UnitPrice", [(PriceReply(cents: 900), "UnitPrice(900)")])
    add("GetTransfers", [(TransfersRequest(), "GetTransfers()")])
    add(
      "Transfers",
      [(TransfersReply(transfers: [Week3Values.transfer.0]), "Transfers([\(Week3Values.transfer.1)])")])
    add(
      "ConfigureStep",
      [
        (
          Arrangement(order: "o1", step: .shipping, .init(refuses: true, milliseconds: 70, timesPutOff: 3)),
          "ConfigureStep('o1', SagaStep.SHIPPING, refuses=True, duration_ms=70, not_now_count=3)"
        )
      ])
    add("Configured", [(Arranged(), "Configured()")])
    let kinds: [(SagaEffect.Kind, String)] = [
      (.begun, "BEGUN"), (.done, "DONE"), (.refused, "REFUSED"), (.undone, "UNDONE"), (.blocked, "BLOCKED"),
      (.cannotBeUndone, "CANNOT_BE_UNDONE"),
    ]
    let action = Week3Values.action
    add("SagaEffect", kinds.map { (SagaEffect(action.0, $0), "SagaEffect(\(action.1), EffectKind.\($1))") })
    add(
      "Preload",
      [
        (
          EventStoreRequest(events: [.init(account: "ana", record: record.0)]),
          "Preload([('ana', \(record.1))])"
        )
      ])
    add(
      "StoreOutput",
      [
        (EventStoreNews.appended(event.0, by: 3), "EventWritten(\(event.1), 'n3')"),
        (.read("ana", afterVersion: 7, 2, by: 4), "AccountRead('ana', after_version=7, count=2, node='n4')"),
        (.readAll(afterPosition: 9, 5, by: 3), "StreamRead(after_position=9, count=5, node='n3')"),
      ])
    add(
      "LetterRequested",
      [(PostNews(letter.0, isNew: true, by: 4), "LetterRequested(\(letter.1), True, 'n4')")])
    add(
      "CarrierRequest",
      [
        (CarrierRequest.reject(id: "p1", times: .max), "RejectParcel('p1', ALWAYS)"),
        (.work(milliseconds: 70), "SlowDown(70)"),
      ])
    add("CarrierConfigured", [(CarrierReply(), "CarrierConfigured()")])
    add(
      "CarrierEffect",
      [
        (
          CarrierEffect(Parcel(logRecord), isTaken: true),
          "CarrierEffect(Parcel.from_record(\(logRecord.python)), True)"
        )
      ])
  }

  private mutating func addServiceMessages() throws {
    // The package as a whole has the names of every module above.
    module = "events"
    let (action, record, event) = (Week3Values.action, Week3Values.record, Week3Values.event)
    let storeRequests: [(StoreQuestion, String)] = [
      (.append(account: "ana", expectedVersion: 0, record.0), "AppendEvent('ana', 0, \(record.1))"),
      (.append(account: "ana", expectedVersion: nil, record.0), "AppendEvent('ana', None, \(record.1))"),
      (.read(account: "ana", afterVersion: 3), "ReadAccount('ana', 3)"),
      (.readAll(afterPosition: 70), "ReadAll(70)"),
    ]
    let storeReplies: [(StoreAnswer, String)] = [
      (.appended(event.0), "EventAppended(\(event.1))"), (.conflict(version: 3), "VersionConflict(3)"),
      (.events([event.0]), "Events([\(event.1)])"), (.events([]), "Events([])"),
    ]
    try addMessages(
      "ServiceMessage",
      Week3Values.logRequests.map { (ServiceMessage.ask($0, call: 1 << 40), "Ask(\($1), 2**40)") })
    try addMessages(
      "ServiceMessage",
      Week3Values.logReplies.map { (ServiceMessage.answer($0, call: -1), "Answer(\($1), -1)") })
    try addMessages(
      "ServiceMessage", storeRequests.map { (ServiceMessage.askStore($0, call: 5), "AskStore(\($1), 5)") })
    try addMessages(
      "ServiceMessage",
      storeReplies.map { (ServiceMessage.storeAnswer($0, call: 6), "StoreAnswer(\($1), 6)") })
    let messages: [(ServiceMessage, String)] = [
      (.askPrice(item: "tea", call: 7), "AskPrice('tea', 7)"),
      (.price(cents: 900, call: 7), "Price(cents=900, call=7)"),
      (.transfer(Week3Values.transfer.0), "MakeTransfer(\(Week3Values.transfer.1))"),
      (.transferred(id: "t1"), "Transferred('t1')"), (.declined(id: "t2"), "Declined('t2')"),
      (.perform(action.0), "Perform(\(action.1))"), (.compensate(action.0), "Compensate(\(action.1))"),
      (.performed(action.0), "Performed(\(action.1))"), (.failed(action.0), "Failed(\(action.1))"),
      (.compensated(action.0), "Compensated(\(action.1))"), (.notNow(action.0), "NotNow(\(action.1))"),
      (.handOver(Parcel(id: "p1", customer: "ana")), "HandOver(Parcel(id='p1', customer='ana'))"),
      (.takenOver(id: "p1"), "TakenOver('p1')"), (.rejected(id: "p2"), "Rejected('p2')"),
      (.post(Week3Values.letter.0), "Post(\(Week3Values.letter.1))"), (.posted(id: "l1"), "Posted('l1')"),
    ]
    try addMessages("ServiceMessage", messages)
    let nodes: KeyValuePairs<String, NodeID> = [
      "LOG": .log, "CATALOGUE": .catalogue, "PROVIDER": .provider, "EVENT_STORE": .eventStore,
      "POST_OFFICE": .postOffice, "CARRIER": .carrier,
    ]
    for (name, node) in nodes { expect(name, equals: "'\(node)'") }
    for program in ["orders", "inventory", "payments", "saga", "accounts", "dispatch", "choreography"] {
      expect("len(PROVIDED['\(program)'])", equals: ServiceMessage.givenNodes(beside: program).count)
    }
  }

  private mutating func expectConstants(_ constants: KeyValuePairs<String, Int>) {
    for (name, value) in constants { expect(name, equals: value) }
  }
}

/// Values that several samples contain, each with the same value in Python.
private enum Week3Values {
  static let transfer = (
    Transfer(id: "t1", order: "o1", user: "ana", cents: -900),
    "Transfer(id='t1', order='o1', user='ana', cents=-900)"
  )
  static let action = (
    SagaAction(saga: "s1", order: "o1", step: .inventory),
    "SagaAction(saga='s1', order='o1', step=SagaStep.INVENTORY)"
  )
  static let record = (
    EventRecord(kind: "deposited", amount: 70, command: "c1"),
    "EventRecord(kind='deposited', amount=70, command='c1')"
  )
  static let event = (
    StoredEvent(
      account: "ana", version: 3, position: 8,
      record: EventRecord(schema: 1, kind: "changed", amount: -5, command: "")),
    "StoredEvent('ana', version=3, position=8, record=EventRecord('changed', -5, '', schema=1))"
  )
  static let letter = (
    Letter(id: "l1", account: "ana", version: 3), "Letter(id='l1', account='ana', version=3)"
  )

  static let logRequests: [(LogRequest, String)] = [
    (.append(topic: "t", key: "열쇠", value: "v"), "Append(topic='t', key='열쇠', value='v')"),
    (.poll(Partition("t", 1), from: 70, limit: 10), "Poll(Partition('t', 1), offset=70, limit=10)"),
    (.join(ConsumerGroup("g", of: "t"), member: "m"), "Join(ConsumerGroup(name='g', topic='t'), 'm')"),
    (.leave(ConsumerGroup("g", of: "t"), member: "m"), "Leave(ConsumerGroup('g', 't'), 'm')"),
    (
      .commit(ConsumerGroup("g", of: "t"), member: "m", generation: 5, offsets: [3: 70, 0: 9]),
      "Commit(ConsumerGroup('g', 't'), 'm', 5, {3: 70, 0: 9})"
    ),
    (.committed(ConsumerGroup("g", of: "t")), "GetOffsets(ConsumerGroup('g', 't'))"),
    (.retain(Partition("t", 2), last: 6), "Retain(Partition('t', 2), 6)"),
  ]
  static let logReplies: [(LogReply, String)] = [
    (.appended(Partition("t", 1), offset: 70), "Appended(Partition('t', 1), 70)"),
    (
      .records([LogRecord(offset: 4, key: "k", value: "v")], next: 5),
      "Records([LogRecord(4, key='k', value='v')], 5)"
    ),
    (.records([], next: 0), "Records([], 0)"),
    (.assigned(generation: 5, partitions: [0, 2]), "Assigned(5, [0, 2])"),
    (.left, "Left()"), (.committed, "Committed()"), (.refused(generation: 6), "Refused(6)"),
    (.offsets([2: 8, 1: 300]), "Offsets({2: 8, 1: 300})"), (.retained(from: 7), "Retained(7)"),
    (.unknown, "Unknown()"),
  ]
}

extension RandomStream {
  /// The text as it is, or with one character removed or inserted.
  fileprivate mutating func damaged(_ text: String) -> String {
    var characters = Array(text)
    let index = next(in: 0...characters.count - 1)
    switch next(in: 0...2) {
    case 0: characters.remove(at: index)
    case 1: characters.insert(element(of: Array("  ,-0x")), at: index)
    default: break
    }
    return String(characters)
  }
}

extension LogRecord {
  fileprivate var python: String { "LogRecord(\(offset), '\(key)', '\(value)')" }
}

extension SagaStep {
  fileprivate var python: String { "SagaStep.\(description.uppercased())" }
}

extension OrderEvent {
  fileprivate var python: String {
    switch self {
    case .placed(let placed):
      "OrderPlaced(PlacedOrder('\(placed.id)', '\(placed.user)', '\(placed.key)', "
        + "Order('\(placed.order.item)', \(placed.order.quantity)), \(placed.cents)))"
    case .cancelled(let id): "OrderCancelled('\(id)')"
    case .returned(let id): "OrderReturned('\(id)')"
    }
  }
}

extension StepEvent {
  fileprivate var python: String {
    switch self {
    case .done: "StepDone(\(step.python), '\(order)')"
    case .cancelled: "StepCancelled(\(step.python), '\(order)')"
    }
  }
}
