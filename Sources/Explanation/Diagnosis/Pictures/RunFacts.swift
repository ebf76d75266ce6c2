import Checkers
@_spi(Checker) import LabKit
import Runner
import TerminalOutput

/// What is known of a run beside its trace.
public struct RunFacts: Codable, Sendable, Hashable {
  public var week: String
  /// The scenario's name, such as `1A.elect`.
  public var scenario: String
  public var title: Text
  /// With `0x` and in hexadecimal digits, as JSON's numbers are not exact.
  public var seed: String
  public var nodeCount: Int
  /// Which of the week's programs ran.
  public var program: String
  /// What the nodes are that the course provides, the first ones of all; nil where there are none.
  public private(set) var givenNodes: [String]?
  /// By node, from n1 on, the role that it has. It is empty for a provided node, and nil if there is only one role.
  public private(set) var nodeRoles: [String]?
  /// The nodes that an adversary controls; nil where there are none.
  public internal(set) var faultyNodes: [Int]?
  /// The property that broke, or in a word how the run ended.
  public var property: Text
  /// What heads the screen and the page, if the property's name does not describe this run.
  public var heading: Text?
  /// The property's stable id; nil if the run ended otherwise, or was recorded before there were ids.
  public var propertyId: String?
  /// Where the property is stated.
  public var section: Text?
  /// What sort of promise was broken; nil if the run ended otherwise.
  public var kind: Violation.Kind?
  /// The property as a rule in a sentence.
  public var rule: Text?
  /// The part of a history that no order can explain, where a history was judged.
  public var contradiction: Contradiction?
  /// In a sentence or two.
  public var evidence: Text
  /// The id of the requirement that was broken.
  public var requirementId: String?
  /// The stage whose handout states that requirement.
  public var requirementStage: String?
  /// What a correct program would have done.
  public var expected: Text?
  /// The data that the failure is about.
  public var subjects: [Subject]?
  /// The nodes that the checker names, counted from 1, the wrong or stuck one first.
  @Unstored package var blamedNodes: [Int]? = nil
  /// The nodes that the evidence is about, counted from 1.
  public var concernedNodes: [Int]
  /// What the evidence speaks of: known while the picture is made, which points at it.
  public var witnesses: [Violation.Witness] = []
  /// The record of the trace whose handler the check blames.
  var blamedRecord: Int?
  /// When the run ended; 0 if that is not known. Much later than its last event, it broke because time went by.
  public var endMicroseconds = 0
  /// How many records of the trace count: what follows happened after the property broke. All of them if nil.
  public var recordCount: Int?
  /// What the clients asked for, by the number of the request.
  public var requestBodies: [Int: [UInt8]] = [:]
  /// When the checkers themselves changed the network.
  public var probeMicroseconds: [Int] = []
  /// Whether a checker found the violation while it watched the trace, at the last record that counts.
  package var isFoundInTrace: Bool = false
  /// Whether the run's last handler never returned: it raised an exception, trapped or hung.
  package var endsInHandler: Bool = false
  /// Whether the check failed after the scenario had waited in vain for something.
  package var hasWaited: Bool = false
  /// From when on the nodes only repeat themselves until a deadline.
  @Unstored package var earlyStop: EarlyStop? = nil
  /// How the week's values are shown. It is not stored: a finished picture has its words already.
  var descriptions: any TraceDescriptions { described.descriptions }
  /// What the week knows about its protocol.
  package var explainer: any WeekExplainer { descriptions as? any WeekExplainer ?? PlainExplainer() }
  private var described = Described(descriptions: PlainDescriptions())

  /// Descriptions follow from the week, so they take no part in comparing facts.
  private struct Described: Hashable {
    let descriptions: any TraceDescriptions
    static func == (first: Self, second: Self) -> Bool { true }
    func hash(into hasher: inout Hasher) {}
  }

  private enum CodingKeys: String, CodingKey {
    case week, scenario, title, seed, nodeCount, program, property, section, rule, evidence, concernedNodes,
      contradiction, givenNodes, propertyId, faultyNodes, requirementId, requirementStage, expected, subjects,
      kind, heading, nodeRoles
  }

  public init(
    week: String, scenario: String, title: Text, seed: UInt64, nodeCount: Int, program: String,
    property: Text, section: Text? = nil, evidence: Text, concernedNodes: [Int] = [],
    recordCount: Int? = nil, requestBodies: [Int: [UInt8]] = [:],
    descriptions: any TraceDescriptions = PlainDescriptions()
  ) {
    described = Described(descriptions: descriptions)
    self.week = week
    self.scenario = scenario
    self.title = title
    self.seed = Screen.seed(seed)
    self.nodeCount = nodeCount
    self.program = program
    let given = GivenNodes.names(beside: program)
    givenNodes = given.isEmpty ? nil : given
    if let exercise = ExerciseProgram(id: program), exercise.roles.count > 1 {
      nodeRoles = (1...max(1, nodeCount)).map {
        $0 <= given.count ? "" : exercise.roles[exercise.roleIndex(ofNode: $0)].name
      }
    }
    self.property = property
    self.section = section
    self.evidence = evidence
    self.concernedNodes = concernedNodes
    self.recordCount = recordCount
    self.requestBodies = requestBodies
  }

  /// The facts of a seed that did not pass.
  package init(
    week: String, descriptions: any TraceDescriptions, scenario: Scenario, seed: UInt64,
    alterations: Alterations,
    result: SuiteRunner.SeedResult
  ) {
    let violation = result.violation
    self.init(
      week: week, scenario: scenario.id, title: scenario.title, seed: seed,
      nodeCount: SuiteRunner.configuration(scenario, seed: seed, alterations: alterations).nodes,
      program: scenario.program,
      property: violation?.requirement.title ?? result.outcome.words, section: violation?.requirement.source,
      evidence: violation?.seen ?? result.message ?? "", concernedNodes: [],
      recordCount: violation == nil ? nil : result.recordsSeen, requestBodies: result.requestBodies,
      descriptions: descriptions)
    kind = violation?.kind
    heading = violation?.requirement.heading == property ? nil : violation?.requirement.heading
    rule = (violation?.requirement.sentence).flatMap { $0.english.isEmpty ? nil : $0 }
    (requirementId, requirementStage) = (violation?.requirement.id, violation?.requirement.stage)
    (expected, subjects) = (violation?.expected, violation?.subjects)
    probeMicroseconds = result.probeMicroseconds
    (isFoundInTrace, earlyStop) = (result.isFoundInTrace, alterations.earlyStop ?? EarlyStop(for: result))
    hasWaited = result.expiredWait != nil
    endsInHandler = result.outcome.isEndOfProgram && result.endedInHandler
    contradiction = violation?.contradiction
    witnesses = violation?.witnesses ?? []
    blamedRecord = violation?.blamedRecord
    endMicroseconds = result.virtualMilliseconds * 1_000
    blamedNodes = violation?.nodes.map(\.number).filter((1...nodeCount).contains)
    concernedNodes = Set(blamedNodes ?? []).sorted()
  }

  /// The heading, or else the property's name.
  package var headline: Text { heading ?? property }

  /// Whether the course provides a node, counted from 1, and no code of the student's runs there.
  public func isGiven(_ node: Int) -> Bool {
    node <= givenNodes?.count ?? 0 || faultyNodes?.contains(node) == true
  }

  /// The names of a node's status fields in the student's programming language.
  func fieldNames(of node: Int) -> [String] {
    descriptions.fieldNames(of: node, in: program).map { Language.codeNames.label($0, in: program) }
  }

  /// A record whose message is labelled as in the student's programming language.
  func relabelled(_ record: TraceRecord, with names: CodeNames) -> TraceRecord {
    func words(_ kind: String) -> String {
      let label = TraceMessage.kind(in: kind)
      return names.label(label, in: program) + kind.dropFirst(label.count)
    }
    guard !names.replacements.isEmpty else { return record }
    if case .sent(let to, let kind, let fate) = record { return .sent(to: to, kind: words(kind), fate: fate) }
    if case .delivered(let node, let from, let kind, let number) = record {
      return .delivered(node: node, from: from, kind: words(kind), number: number)
    }
    guard case .lost(let node, let from, let kind, let number) = record else { return record }
    return .lost(node: node, from: from, kind: words(kind), number: number)
  }

  /// The request with this number, if the week describes it.
  func request(_ operation: Int) -> RequestDescription? {
    requestBodies[operation].flatMap { descriptions.request($0, in: program) }
  }
}
