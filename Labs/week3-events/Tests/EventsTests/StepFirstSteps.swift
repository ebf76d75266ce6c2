import Events
import LabKit
import Testing

/// Basic tests for stage 3G. `lab test` checks much more.
@Suite(.serialized) struct StepFirstSteps {
  @Test func anOrderGoesFromServiceToService() throws {
    let cluster = try StepCluster()
    try cluster.place("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(cluster.steps(.done) == [.payment, .inventory, .shipping])
    #expect(try cluster.knows(.done(.shipping, order: "o1")))
  }

  @Test func whenShippingIsRefusedTheRestIsUndone() throws {
    let cluster = try StepCluster()
    try cluster.arrange(.shipping, of: "o1", .init(refuses: true))
    try cluster.place("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(cluster.steps(.undone) == [.inventory, .payment])
    #expect(try cluster.knows(.cancelled(.payment, order: "o1")))
  }

  @Test func whatIsCancelledFirstIsNotDoneAfterwards() throws {
    let cluster = try StepCluster()
    try cluster.tell(.cancelled(.shipping, order: "o1"))
    try cluster.advance(milliseconds: 1_000)
    try cluster.place("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(cluster.standing == [])
    #expect(try cluster.knows(.cancelled(.payment, order: "o1")))
  }

  @Test func aUserWhoCancelsInTimeIsPaidBack() throws {
    let cluster = try StepCluster()
    try cluster.arrange(.inventory, of: "o1", .init(milliseconds: 1_500))
    try cluster.place("o1")
    try cluster.advance(milliseconds: 500)
    try cluster.cancel("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(!cluster.steps(.begun).contains(.shipping))
    #expect(cluster.standing == [])
  }

  @Test func aParcelThatIsOnItsWayDoesNotComeBack() throws {
    let cluster = try StepCluster()
    try cluster.arrange(.shipping, of: "o1", .init(milliseconds: 3_000))
    try cluster.place("o1")
    try cluster.advance(untilBegun: .shipping)
    try cluster.cancel("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(cluster.standing == [.payment, .inventory, .shipping])
    #expect(cluster.steps(.undone) == [])
  }

  @Test func aStepThatNeverEndsIsGivenUp() throws {
    let cluster = try StepCluster()
    try cluster.arrange(.inventory, of: "o1", .init(milliseconds: 60_000))
    try cluster.place("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(cluster.standing == [])
    #expect(try cluster.knows(.cancelled(.payment, order: "o1")))
  }

  @Test func whatAServiceKnewSurvivesACrash() throws {
    let cluster = try StepCluster()
    try cluster.tell(.cancelled(.shipping, order: "o1"))
    try cluster.advance(milliseconds: 1_000)
    for step in [SagaStep.payment, .inventory] {
      try cluster.crash(cluster.node(of: step))
      try cluster.boot(cluster.node(of: step))
    }
    try cluster.place("o1")
    try cluster.advance(milliseconds: ChoreographyBounds.decisionMilliseconds)
    #expect(cluster.standing == [])
  }
}
