import Checkers
import Testing
import Workloads

struct UnusedRepliesTests {
  private let history: [UnusedReplies.Entry] = [
    Operation(id: 0, client: 1, call: 0, return: 10, input: .get("x"), outcome: .ok(.value(nil))),
    Operation(
      id: 1, client: 1, call: 20, return: 30, input: .compareAndSet("x", expected: nil, new: "a"),
      outcome: .ok(.swapped(true))),
    Operation(id: 2, client: 2, call: 40, return: 50, input: .get("x")),
  ]

  @Test(arguments: [
    (0, "a", 15, false), (0, "a", 25, true), (0, nil, 60, true), (2, nil, 60, false), (2, "a", 60, true),
  ])
  func `A read's late reply must be linearizable too`(index: Int, value: String?, time: Int, holds: Bool)
    throws
  {
    var replies = UnusedReplies()
    replies.add(.value(value), to: index, atMicroseconds: time)
    let operations = OverlappingOperations(replies.completing(history).operations).operations
    #expect((Linearizability(KeyValueModel()).check(try KeyValueHistory(operations)) == .holds) == holds)
  }

  @Test(arguments: [true, false]) func `A lost reply to a write must equal the one that arrived`(
    swapped: Bool
  ) {
    var replies = UnusedReplies()
    replies.add(.swapped(swapped), to: 1, atMicroseconds: 25)
    #expect(replies.completing(history).contradictedWrite == (swapped ? nil : 1))
  }
}
