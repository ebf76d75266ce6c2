import Checkers
import Runner
import Testing

@Suite("Leaving out subjects and final work")
struct SubjectShrinkingTests {
  @Test func `All requests about a subject are left out, and later steps keep their numbers`() {
    var alterations = Alterations()
    (alterations.leftOutSubjects, alterations.leftOut) = (["b"], [3])
    let trial = Trial.ofToys(alterations: alterations)
    let taken = [["a", "x"], ["b", "x"], ["c", "y"], ["d", "y"], ["b"]].map { names in
      trial.takesRequest(about: names)
    }
    #expect(taken == [true, false, true, false, false])
    #expect(trial.subjects == ["a", "x", "c", "y"])
  }

  @Test(arguments: [(Violation.Kind.safety, true), (.progress, false), (.budget, false)])
  func `Only safety is required of a run without its final work`(kind: Violation.Kind, isRequired: Bool) {
    var alterations = Alterations()
    alterations.skipsFinalWork = true
    let trial = Trial.ofToys(alterations: alterations)
    #expect(trial.working(100) == 100)
    #expect(throws: Violation.self) {
      try trial.always {
        #expect(trial.working(100) == 0)
        throw Violation(Requirement("rule", stage: nil, kind: kind, title: "A rule", sentence: ""), seen: "")
      }
    }
    #expect(trial.isUnconditional == isRequired)
  }
}
