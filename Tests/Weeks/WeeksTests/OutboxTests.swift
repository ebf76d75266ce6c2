import Checkers
import Testing
import Weeks

@Suite("What an outbox promises")
struct OutboxTests {
  private func property(_ verdict: Verdict) -> String? {
    if case .violated(let violation) = verdict { violation.property } else { nil }
  }

  private func judge(_ log: [(key: String, event: String)]) -> String? {
    property(
      PublishedChanges().check(
        changes: ["o1": ["placed o1", "cancelled o1"], "o2": ["placed o2"]], log: [log, []]))
  }

  @Test("events may come twice, late and between those of other keys")
  func right() {
    let log = [
      ("o1", "placed o1"), ("o2", "placed o2"), ("o1", "placed o1"), ("o1", "cancelled o1"),
      ("o1", "placed o1"),
    ]
    #expect(judge(log) == nil)
  }

  @Test("an event that never happened, one that is missing and one that overtakes are found")
  func wrong() {
    let (placed, cancelled, other) = (("o1", "placed o1"), ("o1", "cancelled o1"), ("o2", "placed o2"))
    #expect(
      judge([placed, cancelled, other, ("o3", "placed o3")]) == "Only persisted changes are published")
    #expect(judge([placed, cancelled]) == "Every change is published")
    #expect(judge([placed, other]) == "Every change is published")
    #expect(judge([cancelled, other]) == "Every change is published")
    #expect(judge([cancelled, placed, other]) == "Events are published in order per key")
  }

  private typealias Request = IdempotentRequests.Request
  private typealias Effect = IdempotentRequests.Effect

  private func key(of user: String) -> IdempotentRequests.UserKey { .init(user: user, key: "k") }

  private func request(_ name: String, _ body: String, _ answer: Request.Answer?, at call: Int) -> Request {
    var request = Request(name: key(of: name), body: body, call: call)
    request.answer = answer
    request.time = call + 5
    return request
  }

  @Test("a request that is repeated is one, and another under its key is refused")
  func repeated() {
    let requests = [
      request("a", "tea", .done(id: "1"), at: 0), request("a", "tea", .done(id: "1"), at: 10),
      request("a", "book", .conflict, at: 20), request("b", "book", nil, at: 30),
    ]
    let effects = [
      Effect(id: "1", name: key(of: "a"), body: "tea"), Effect(id: "2", name: key(of: "b"), body: "book"),
    ]
    #expect(IdempotentRequests().check(requests, effects: effects) == .holds)
  }

  @Test(
    "each way to break that has its name",
    arguments: [
      ("One order per idempotency key", [("a", "tea", "1")], [("1", "a", "tea"), ("2", "a", "tea")]),
      (
        "One order per idempotency key", [("a", "tea", "1"), ("b", "tea", "1")],
        [("1", "a", "tea"), ("1", "b", "tea")]
      ),
      ("Every order was requested", [("a", "tea", "1")], [("1", "a", "tea"), ("2", "b", "tea")]),
      ("Acknowledged results are durable", [("a", "tea", "1")], []),
      ("Idempotency keys are scoped per user", [("a", "tea", "1"), ("b", "tea", "1")], [("1", "a", "tea")]),
      (
        "A key reused for another request is rejected", [("a", "tea", "1"), ("a", "book", "1")],
        [("1", "a", "tea")]
      ),
      ("A retry returns the same order", [("a", "tea", "1"), ("a", "tea", "")], [("1", "a", "tea")]),
    ] as [(String, [(String, String, String)], [(String, String, String)])])
  func broken(name: String, requests: [(String, String, String)], effects: [(String, String, String)]) {
    let asked = requests.enumerated().map { number, asked in
      request(asked.0, asked.1, asked.2.isEmpty ? .conflict : .done(id: asked.2), at: 10 * number)
    }
    let there = effects.map { Effect(id: $0.0, name: key(of: $0.1), body: $0.2) }
    #expect(property(IdempotentRequests().check(asked, effects: there)) == name)
  }

  @Test(
    "only a key that two users share is blamed on its scope",
    arguments: [("k", "idempotency-keys-are-scoped-per-user"), ("other", "an-order-id-stays-with-its-key")])
  func foreignOrder(ownerKey: String, requirement: String) {
    let owner = IdempotentRequests.UserKey(user: "b", key: ownerKey)
    let verdict = IdempotentRequests().check(
      [request("a", "tea", .done(id: "o1"), at: 0), Request(name: owner, body: "tea", call: 10)],
      effects: [Effect(id: "o1", name: owner, body: "tea")])
    let violation: Violation? = if case .violated(let violation) = verdict { violation } else { nil }
    #expect(violation?.requirement.id == requirement)
    #expect(violation?.subjects == [Subject(.order, "o1"), Subject(.key, "k")])
  }

  @Test("a conflict does not use up the key for the order that has it")
  func conflictOfTheFirstOrder() {
    let effects = [Effect(id: "1", name: key(of: "a"), body: "tea")]
    let retried = [
      request("a", "tea", .done(id: "1"), at: 0), request("a", "book", .conflict, at: 10),
      request("a", "tea", .conflict, at: 20),
    ]
    #expect(
      property(IdempotentRequests().check(retried, effects: effects)) == "A retry returns the same order")
    var concurrent = [request("a", "tea", .conflict, at: 0), request("a", "book", .conflict, at: 1)]
    #expect(property(IdempotentRequests().check(concurrent, effects: [])) == "A retry returns the same order")
    concurrent[0].answer = nil
    #expect(IdempotentRequests().check(concurrent, effects: []) == .holds)
  }
}
