/// One thing that a handout requires. The handout shows its sentence, and a violation cites it.
public struct Requirement: Sendable, Hashable, Identifiable {
  /// Unique within a week, and stable when the wording changes: "election-safety".
  public let id: String
  /// The stage whose handout states it; nil for a requirement of a reusable checker, outside any week.
  public let stage: String?
  /// The property's name, as records and JSON have it. Related requirements may share one.
  public let title: Text
  /// What heads a failure screen: the title, unless that does not describe this way of failing.
  public private(set) var heading: Text
  /// What is required, and why.
  public private(set) var sentence: Text
  /// How to avoid one way of breaking it. Only the handout shows that, because a failure may have another cause.
  public let advice: Text?
  /// Where the literature states it, such as "Raft, Figure 3".
  public let source: Text
  /// Whether it is about safety, progress or a budget.
  public let kind: Violation.Kind

  /// Creates a requirement.
  public init(
    _ id: String, stage: String?, kind: Violation.Kind = .safety, title: Text, heading: Text? = nil,
    source: Text = "contract",
    sentence: Text, advice: Text? = nil
  ) {
    self.id = id
    self.stage = stage
    self.kind = kind
    self.title = title
    self.heading = heading ?? title
    self.source = source
    self.sentence = sentence
    self.advice = advice
  }

  /// This requirement for one of several ways to break it, with its own heading and perhaps a more specific rule.
  public func headed(_ heading: Text, rule: Text? = nil) -> Requirement {
    var requirement = self
    requirement.heading = heading
    requirement.sentence = rule ?? sentence
    return requirement
  }
}
