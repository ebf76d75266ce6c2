import Checkers
import Curriculum
import LabKit
import Testing
import Weeks

@Suite("The history of an item in a cart")
struct CartHistoryTests {
  @Test("lists the adds, removes and merge that led to a version, and no others")
  func concurrentAddAndRemove() throws {
    var history = CartHistory()
    func change(_ version: Int, after ancestors: Set<Int>, add: [String] = [], remove: [String] = []) {
      history.append(
        CartHistory.Change(
          version: version, ancestors: ancestors, inputs: [ancestors.isEmpty ? [] : ["tea"]], added: add,
          removed: remove, microseconds: version))
    }
    change(1, after: [], add: ["tea"])
    change(2, after: [1], add: ["tea"])
    change(3, after: [1], add: ["soap"])
    change(4, after: [1, 3], remove: ["tea"])
    change(5, after: [1, 2], remove: ["tea"])
    change(6, after: [1, 2, 3, 4])
    let requirement = try #require(Suites.week2.requirements.first { $0.id == "cart-keeps-added-items" })
    let violation = history.explaining(Violation(requirement, seen: "Lost."), item: "tea", upTo: [6])
    #expect(
      violation.evidence == """
        Lost. History of \"tea\": version 1 adds it; version 2 adds it to a cart that already has it \
        (derived from 1); version 4 removes it (derived from 1); the merge combines versions 2 and 4.
        """)
    #expect(violation.subjects == [Subject(.value, "tea")])
    #expect(violation.witnesses == [1, 2, 4].map { .event(node: 1, microseconds: $0) })
  }
}
