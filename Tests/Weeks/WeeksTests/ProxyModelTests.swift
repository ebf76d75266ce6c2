import Checkers
import LabKit
import Testing
import Week4

@Suite("The model of one proxy")
struct ProxyModelTests {
  private typealias Step = (milliseconds: Int, event: ProxyModel.Event)

  /// The id of the requirement that a proxy breaks. It has one permit, a timeout of 300 ms and a first backoff of 100 ms.
  private func broken(reserve: Int = 1, percent: Int = 0, places: Int = 1, _ steps: [Step]...) -> String? {
    let settings = ProxySettings(retryReserve: reserve, retryPercent: percent, permits: 1, places: places)
    let model = ProxyModel(proxy: 3, settings)
    do {
      for (milliseconds, event) in steps.joined() { try model.see(event, at: milliseconds * 1_000) }
    } catch { return error.requirement.id }
    return nil
  }

  private func arrives(_ name: String, at time: Int, next: Int = 1, isRepeatable: Bool = true) -> [Step] {
    let call = ProxyModel.Call(
      name: name, arrivedAt: time * 1_000, timeLeft: 5_000_000, next: next, isRepeatable: isRepeatable)
    return [(time, .arrived(call))]
  }

  private func sent(_ name: String, at time: Int) -> [Step] { [(time, .sent(call: name))] }

  private func ends(_ name: String, _ ending: ProxyModel.Ending, at time: Int) -> [Step] {
    [(time, .ended(ending, call: name))]
  }

  private func fails(_ name: String, attempt: Int = 0, at time: Int) -> [Step] {
    [(time, .received(.failure, call: name, attempt: attempt))]
  }

  private func answered(_ name: String, attempt: Int = 0, at time: Int) -> [Step] {
    [(time, .received(.final, call: name, attempt: attempt))] + ends(name, .result, at: time)
  }

  private var first: [Step] { arrives("a", at: 0) + sent("a", at: 0) }

  @Test("an attempt ends with its own failure or timeout, and its retry follows within the backoff")
  func timing() {
    #expect(broken(first, sent("a", at: 200)) == "attempt-lasts-until-timeout")
    #expect(broken(first, sent("a", at: 400)) == nil)
    #expect(broken(first, sent("a", at: 500)) == "exponential-backoff")
    #expect(
      broken(reserve: 2, first, sent("a", at: 310), fails("a", at: 320), sent("a", at: 330))
        == "attempt-lasts-until-timeout")
  }

  @Test("a failed call is retried if that is safe, the budget covers it, and the next node is a service")
  func mustRetry() {
    let givesUp = fails("a", at: 10) + ends("a", .givenUp, at: 10)
    #expect(broken(first, givesUp) == "retryable-failures-retried")
    #expect(broken(reserve: 0, first, givesUp) == nil)
    #expect(broken(arrives("a", at: 0, isRepeatable: false), sent("a", at: 0), givesUp) == nil)
    #expect(broken(arrives("a", at: 0, next: 4), sent("a", at: 0), givesUp) == nil)
  }

  @Test("calls before an outage add nothing to a full budget")
  func budgetWindow() {
    let healthy = stride(from: 0, to: 90, by: 10).flatMap { (time: Int) -> [Step] in
      arrives("h", at: time) + sent("h", at: time) + answered("h", at: time + 5)
    }
    let retry = arrives("a", at: 100) + sent("a", at: 100) + fails("a", at: 110) + sent("a", at: 120)
    #expect(broken(percent: 50, healthy, retry) == nil)
    #expect(
      broken(percent: 50, healthy, retry, fails("a", attempt: 1, at: 130), sent("a", at: 140))
        == "retry-budget")
  }

  @Test("a permit is used once, and passed on")
  func permits() {
    let queued = first + arrives("b", at: 5)
    #expect(broken(queued, sent("b", at: 5)) == "permit-limit")
    #expect(broken(queued, answered("a", at: 20), sent("b", at: 20)) == nil)
    #expect(broken(queued, answered("a", at: 20), sent("b", at: 50)) == "permits-released")
  }

  @Test("an attempt may keep its permit after a late answer has ended its call")
  func lateAnswer() {
    let shed = arrives("b", at: 400) + ends("b", .shed, at: 400)
    #expect(broken(places: 0, first, sent("a", at: 310), answered("a", at: 320), shed) == nil)
    #expect(broken(places: 0, first, answered("a", at: 20), shed) == "shed-only-when-full")
  }

  @Test("a proxy that does not use a service's late answer must still retry")
  func unusedLateAnswer() {
    let late: [Step] = [(330, .received(.final, call: "a", attempt: 0))]
    let givesUp: [Step] = ends("a", .givenUp, at: 330)
    #expect(broken(first, late, ends("a", .result, at: 330)) == nil)
    #expect(broken(first, late, sent("a", at: 350)) == nil)
    #expect(broken(first, late, givesUp) == "retryable-failures-retried")
    #expect(broken(first, late, ends("a", .givenUp, at: 5_000)) == "retryable-failures-retried")
    #expect(broken(reserve: 0, first, late, givesUp) == nil)
    #expect(broken(arrives("a", at: 0, next: 4), sent("a", at: 0), late, givesUp) == nil)
  }

  @Test("a call was not in the queue if it stays unsent when a permit is free")
  func backoffIsNotQueued() {
    let shed =
      first + fails("a", at: 10) + arrives("b", at: 20) + sent("b", at: 20) + arrives("c", at: 30)
      + ends("c", .shed, at: 30) + answered("b", at: 40)
    #expect(broken(shed, sent("a", at: 40)) == nil)
    #expect(broken(shed, sent("a", at: 90)) == "backoff-holds-no-permit")
  }

  @Test("a retry must not join a full queue")
  func retryInFullQueue() {
    let full =
      first + fails("a", at: 10) + arrives("b", at: 20) + sent("b", at: 20) + arrives("c", at: 30)
      + answered("b", at: 200)
    #expect(broken(full, sent("a", at: 200)) == "bounded-wait-queue")
    #expect(broken(places: 2, full, sent("a", at: 200)) == nil)
  }
}
