/// The properties that week 3 judges, each as a rule in a sentence: what a student reads beside the run that broke it.
enum EventRuleBook {
  static let sentences: [String: String] = [
    // 3A
    "One record per offset":
      "An offset identifies one record permanently. It is never reused for another record, even "
      + "after a crash.",
    "Offsets increase":
      "A record that is appended after another was acknowledged gets a higher offset, if both are "
      + "in the same partition.",
    "A key stays in its partition":
      "All records with the same key go to one partition, whichever node receives them and also "
      + "after restarts. This keeps them in order.",
    "All nodes agree on the partition owner":
      "Every process must compute the same owner for a key, also after a restart. Do not use "
      + "hashValue, which differs between processes.",
    "Partitions are spread across nodes":
      "Partitions must be spread across the nodes, so that when any one node is down, the "
      + "partitions of the others can still be read.",
    "Few duplicate records without faults":
      "Without faults, a record that is appended once should almost never appear twice. Retrying "
      + "too early creates duplicates.",
    "Nothing is invented":
      "A poll returns only records that a producer appended, with their key and value unchanged.",
    "A poll returns records in offset order":
      "A poll returns at most the requested number of records, in offset order from the requested "
      + "offset, and a next offset past the last one.",
    "No record is skipped":
      "A consumer that continues at the next offset of each poll receives every record, except "
      + "those that retention deleted.",
    "Acknowledged records are durable":
      "Once a record has been acknowledged or read, every later poll can read it, until retention "
      + "deletes it.",
    "One assignment per generation":
      "A member's partitions are fixed within a generation. Every rebalance must start a new "
      + "generation.",
    "Each partition is assigned to one member":
      "In each generation, every partition of the topic is assigned to exactly one member of the "
      + "consumer group.",
    "Partitions are assigned evenly":
      "The numbers of partitions assigned to any two members of a group differ by at most one.",
    "No unnecessary rebalance":
      "A new generation starts only when a member joins, leaves or times out. An existing member "
      + "that rejoins in time does not start one.",
    "Generations never decrease":
      "A group's generation never decreases, even after a crash, so it must be persisted before it "
      + "is reported.",
    "Commits from old generations are rejected":
      "A commit from an earlier generation must be rejected, because its partitions may now belong "
      + "to another member.",
    "A member commits only its own partitions":
      "The log accepts a member's commits for the partitions assigned to it in the current "
      + "generation, and rejects all others.",
    "Committed offsets are durable":
      "A committed offset survives crashes, and a later commit never lowers it.",
    "Retention keeps unconsumed records":
      "Once a consumer group has joined, retention must not delete any record that the group has "
      + "not committed yet.",
    "Retention keeps exactly the required records":
      "Retention keeps the requested number of newest records and all that a group has not "
      + "consumed yet. It deletes the rest.",
    // 3B
    "Only persisted changes are published":
      "An event may be published to the log only after the change that it describes is on the "
      + "service's disk.",
    "Every change is published":
      "Every persisted change must reach the log, even after a crash. Persist the change and its "
      + "outbox entry in one write.",
    "Events are published in order per key":
      "The events with the same order id must reach the log in the sequence in which they happened.",
    "The relay publishes few duplicates":
      "Without faults, the relay publishes few events twice, stops when the outbox is empty, and "
      + "republishes few events after a restart.",
    "Unknown orders cannot be cancelled":
      "A request to cancel an order that was never placed must be answered with .noSuchOrder.",
    "One order per idempotency key":
      "A user's idempotency key creates at most one order, and every order has a unique id.",
    "Every order was requested":
      "The service holds only orders that a user requested, with the requested item and quantity.",
    "Acknowledged results are durable":
      "Persist a result before you reply with it, so that a crash cannot lose or change what a "
      + "user was told.",
    "Idempotency keys are scoped per user":
      "Two users may choose the same idempotency key. Their requests are independent, so look a "
      + "key up together with its user.",
    "A key reused for another request is rejected":
      "A different request with an idempotency key that is already used gets a conflict, even "
      + "while the first request is still in flight.",
    "A retry returns the same order":
      "The same request with the same idempotency key is a retry, and must be answered with the "
      + "same order.",
    "Orders use the catalogue price":
      "An order costs its quantity times the price that the catalogue returned.",
    // 3C
    "Every event is counted exactly once":
      "The totals must reflect every event exactly once, even if events are redelivered or arrive "
      + "out of order.",
    "Every transfer matches an order":
      "A user is charged only for an order that they placed, at its price, and is refunded only if "
      + "it was cancelled or returned.",
    "One charge per order":
      "A user is charged once per order, even if its event is redelivered. Retry a transfer with "
      + "the same id.",
    "A refund follows its charge": "An order is refunded only after its charge was made, and at most once.",
    "Every order is charged or refunded":
      "Eventually every order is charged, except that a cancelled or returned order costs nothing: "
      + "it is refunded or never charged.",
    "No progress: offsets are not committed":
      "Without faults, a consumer group catches up: in each partition it commits the offset after "
      + "the last record.",
    // 3D
    "One saga per order": "An order runs once, under one saga id, even if it is started several times.",
    "Saga steps run in order":
      "A step may be requested only after the preceding step is done.",
    "Compensations run in reverse order":
      "A step may be compensated only when every later step is compensated, blocked, or known not "
      + "to be done.",
    "No compensation after the pivot":
      "Shipping is the pivot and cannot be undone. Once you have requested it, retry until it "
      + "answers, and compensate only if it fails.",
    "Only requested steps are compensated":
      "Without faults, a participant must not be asked to compensate a step that it was never "
      + "asked to perform.",
    "A saga is all or nothing":
      "When a saga ends, either all of its steps are done, or every step that was done has been "
      + "compensated.",
    "The reported outcome matches the steps":
      "Report an order as completed only when its last step is done, and as cancelled only when no "
      + "step is done or in progress.",
    "No progress: a saga does not end":
      "Every order must be completed or cancelled within the bound, even if a participant is slow "
      + "or a node crashed.",
    "No saga is cancelled without a reason":
      "An order must be completed if no participant refuses it, no step times out and its user "
      + "does not cancel it.",
    // 3E
    "Every event matches a command":
      "Every new event in the store must be the result of a client's command, use the current "
      + "schema and carry that command's id.",
    "A command is applied at most once":
      "A command produces at most one event, even if it is retried or sent to several nodes.",
    "No balance is negative":
      "A withdrawal must be checked against all earlier events of the account. Append with the "
      + "expected version to detect a concurrent write.",
    "Acknowledged commands are in the store":
      "Reply that a command is done only when its event is in the store, and report the version of "
      + "that event.",
    "A retry of an applied command succeeds":
      "A retry of a command that was already applied must be answered as done, even if the balance "
      + "is now too low for it.",
    "A covered withdrawal is not refused":
      "Refuse a withdrawal only if the current balance is too low. Your copy may be stale, so read "
      + "the latest events before you refuse.",
    "Query results match the events":
      "A balance must equal the sum of the account's events up to the reported version, each "
      + "applied once, whatever its schema.",
    "Read your writes":
      "A query that asks for a minimum version must be answered with that version or a later one, "
      + "on any node.",
    "Monotonic reads on each node":
      "Until it restarts, a node never reports an older version than it reported before, even "
      + "while it rebuilds its projection.",
    "Query results are fresh":
      "Without faults, the projection must keep up with the store, so that a new event soon "
      + "appears in query results.",
    "Letters only for large withdrawals":
      "A letter is mailed only for a large withdrawal in the current schema. The letters for "
      + "events of schema 1 were mailed long ago.",
    "One letter per withdrawal":
      "A withdrawal gets one letter, even if its event is read several times or by several nodes. "
      + "Derive the letter's id from the event.",
    "Every large withdrawal gets a letter":
      "Every large withdrawal must get its letter, even if a node crashes between appending the "
      + "event and requesting the letter.",
    "A replay does not resend letters":
      "Replaying events must not repeat side effects. Track which letters were mailed separately "
      + "from the projection.",
    "Commands do not wait for the projection":
      "Decide a command from its account's events alone. Only queries use the projection of all events.",
    "A rebuild rereads all events":
      "A rebuild must recompute the projection from all events in the store, starting at the first.",
    "A restart rereads few events":
      "Persist snapshots and checkpoints, so that after a restart a node rereads only a few of the "
      + "events that it had already read.",
    // 3F
    "Parcels are delivered in order per customer":
      "A customer's parcels must reach the carrier in log order. Send a parcel only after the "
      + "carrier has accepted the previous one.",
    "Only parcels from the log are dispatched":
      "Only parcels that are in the log may go to the carrier or to the dead-letter queue.",
    "Retries are bounded":
      "After a bounded number of rejections, stop retrying a parcel and move it to the dead-letter "
      + "queue.",
    "Deliverable parcels are delivered":
      "A parcel that the carrier would accept must be delivered in time. One customer's poison "
      + "message must not block other customers.",
    "Undeliverable parcels are dead-lettered":
      "A parcel that has used up its retries goes to the dead-letter queue, followed by all later "
      + "parcels of the same customer.",
    "Deliverable parcels are not dead-lettered":
      "A rejection may be transient, so a parcel that was rejected only once or twice must be "
      + "retried, not dead-lettered.",
    "Dead letters are in order per customer":
      "A customer's parcels must appear in the dead-letter queue in the same order as in the log.",
    "The held-back count is correct":
      "The dispatch service must report how many parcels of a customer it holds back, also after a "
      + "restart, so it must persist them.",
    "Parcels in flight are bounded":
      "Apply backpressure: when the carrier cannot keep up, stop polling, so that the backlog "
      + "stays in the log and not in memory.",
    // 3G
    "Each service performs only its own step":
      "A service talks only to the log and to its own participant. The other services perform and "
      + "compensate their own steps.",
    "An order cancelled in time is not shipped":
      "Shipping must not start for an order whose user cancelled it longer ago than the scenario's "
      + "bound.",
    // Any of them
    "The answer fits the request":
      "Every request must be answered with one of the replies that the contract defines for it.",
    "No progress: a request is too slow or fails":
      "When no node is down or partitioned away, every request must succeed within the bound.",
    "No progress: requests do not succeed": "Without faults, requests must succeed.",
    "No progress: a request is never answered":
      "A node that does not crash must answer every request within the bound. In 3A, the answer "
      + "may be that the outcome is unknown.",
  ]
}
