@_spi(Checker) import LabKit
import Testing

/// `HistoryModel` reads a step's values by their position.
struct ProjectHistoryEntryTests {
  @Test(arguments: [
    (ProjectHistoryEntry.Step.read("k", 1), ProjectHistoryEntry.Step.Kind.read, ["1"]),
    (.read("k", nil), .read, []),
    (.write("k", "a"), .write, ["a"]),
    (.append("k", 2), .append, ["2"]),
    (.delete("k"), .delete, []),
    (.readList("k", [3, 1]), .readList, ["3", "1"]),
    (.compareAndSet("k", expected: "old", new: "new", swapped: true), .swapped, ["new", "old"]),
    (.compareAndSet("k", expected: nil, new: "new", swapped: false), .notSwapped, ["new"]),
  ])
  func `A step has its kind, and its values in the checkers' order`(
    step: ProjectHistoryEntry.Step, kind: ProjectHistoryEntry.Step.Kind, values: [String]
  ) {
    #expect(step.kind == kind && step.key == "k" && step.values == values)
  }
}
