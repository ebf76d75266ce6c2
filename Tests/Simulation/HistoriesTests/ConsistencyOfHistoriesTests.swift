import Checkers
import Histories
import Testing

@Suite("Promises weaker than linearizability")
struct ConsistencyOfHistoriesTests {
  private typealias Call = (client: Int, input: KeyValueInput, outcome: Outcome<KeyValueOutput>)

  private func put(_ client: Int, _ key: String, _ value: String) -> Call {
    (client, .put(key, value), .ok(.done))
  }

  private func get(_ client: Int, _ key: String, _ value: String?) -> Call {
    (client, .get(key), .ok(.value(value)))
  }

  /// A history of operations one after the other, numbered from 0.
  private func history(_ calls: [Call], absent: String? = nil) throws -> RecordedHistory {
    let operations = calls.enumerated().map { number, call in
      Operation(
        id: number, client: call.client, call: 10 * number, return: 10 * number + 5, input: call.input,
        outcome: call.outcome)
    }
    return .keyValue(try History(operations), absent: absent)
  }

  private func evidence(_ verdict: Verdict) -> String? {
    if case .violated(let violation) = verdict { "\(violation)" } else { nil }
  }

  private func doubt(_ verdict: Verdict) -> String? {
    if case .undecided(let reason) = verdict { reason.english } else { nil }
  }

  @Test("are all kept by a store whose only fault is a read that comes late")
  func sequential() throws {
    let history = try history([put(1, "x", "1"), get(2, "x", nil), get(2, "x", "1")])
    #expect(evidence(history.check(.linearizable)) != nil)
    #expect(history.check(.sequential) == .holds)
    #expect(history.kept(after: .linearizable) == Array(Consistency.allCases.dropFirst()))
  }

  @Test("are kept but for the sequential one where two clients miss each other's writes")
  func convergent() throws {
    let history = try history([put(1, "x", "1"), put(2, "y", "1"), get(1, "y", nil), get(2, "x", nil)])
    #expect(evidence(history.check(.sequential)) != nil)
    #expect(history.kept(after: .sequential) == [.convergent, .causal, .readYourWrites, .monotonicReads])
  }

  @Test("are kept but for one order of the writes where clients see concurrent ones in different orders")
  func causal() throws {
    let history = try history([
      put(1, "x", "a"), put(2, "x", "b"), get(3, "x", "b"), get(4, "x", "a"), get(3, "x", "a"),
      get(4, "x", "b"),
    ])
    #expect(evidence(history.check(.sequential)) != nil && evidence(history.check(.convergent)) != nil)
    #expect(history.kept(after: .convergent) == [.causal, .readYourWrites])
  }

  @Test("are told apart where a client does not see its own write, or goes back")
  func sessions() throws {
    let blind = try history([put(1, "x", "a b"), get(1, "x", nil)])
    #expect(
      evidence(blind.check(.readYourWrites))
        == "Read your writes: T1 came after T0, which wrote x = \"a b\", but read x = nothing. "
        + "(Terry and others 1994, section 3)")
    #expect(blind.kept(after: .linearizable) == [.monotonicReads])
    let back = try history([put(1, "x", "1"), put(1, "x", "2"), get(2, "x", "2"), get(2, "x", "1")])
    #expect(back.kept(after: .linearizable) == [.readYourWrites])
  }

  @Test("are broken by a value that nobody wrote, or whose write failed")
  func unwritten() throws {
    let failed: Call = (1, .put("x", "1"), .failed)
    #expect(
      evidence(try history([failed, get(2, "x", "1")]).check(.causal))?
        .contains("T1 read x = \"1\", but no transaction wrote \"1\"") == true)
    let unknown: Call = (1, .put("x", "1"), .unknown)
    #expect(try history([unknown, get(2, "x", "1"), get(3, "x", nil)]).check(.sequential) == .holds)
  }

  @Test("are undecided where reads do not tell which write they saw, unless the history is linearizable")
  func untold() throws {
    let stale = [put(1, "x", "1"), get(2, "x", "")]
    let others: [Call] = [
      (1, .append("x", "2"), .ok(.done)), (1, .delete("x"), .ok(.done)), put(1, "x", "1"), put(1, "y", ""),
    ]
    for other in others {
      let history = try history(stale + [other], absent: "")
      #expect(doubt(history.check(.causal))?.hasSuffix("; operation 2 does otherwise.") == true, "\(other)")
      #expect(history.kept(after: .linearizable) == [])
    }
    #expect(try history([put(1, "x", "1"), put(1, "x", "1"), get(2, "x", "1")]).check(.causal) == .holds)
    let queue = RecordedHistory.queue(
      try History([
        Operation(id: 0, client: 1, call: 0, return: 1, input: .dequeue, outcome: .ok(.element("a")))
      ]))
    #expect(doubt(queue.check(.sequential)) != nil)
  }

  @Test("are told of a register, too")
  func register() throws {
    typealias Call = Operation<RegisterInput, RegisterOutput>
    let stale = [
      Call(id: 0, client: 1, call: 0, return: 1, input: .write(7), outcome: .ok(.done)),
      Call(id: 1, client: 2, call: 2, return: 3, input: .read, outcome: .ok(.value(nil))),
    ]
    #expect(RecordedHistory.register(try History(stale)).check(.sequential) == .holds)
    let blind = stale + [Call(id: 2, client: 1, call: 4, return: 5, input: .read, outcome: .ok(.value(nil)))]
    #expect(
      evidence(RecordedHistory.register(try History(blind)).check(.causal))?.contains("wrote register = 7")
        == true)
  }
}
