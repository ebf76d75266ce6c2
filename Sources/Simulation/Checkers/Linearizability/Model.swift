/// What an object does when it is used by one client at a time.
///
/// Linearizability says that a concurrent history looks as if such an object had been used (Herlihy and Wing 1990).
public protocol SequentialModel: Sendable {
  associatedtype State: Hashable & Sendable
  associatedtype Input: Hashable & Sendable
  associatedtype Output: Hashable & Sendable
  /// Names the independent objects that the history can be split into; `Never` for a model of a single object.
  associatedtype Key: Hashable & Sendable = Never

  /// The state that each object starts in.
  var initial: State { get }

  /// The state after `input` was answered with `output`, or nil if `state` does not allow that answer.
  ///
  /// An `output` of nil is an answer that nobody saw: any would do.
  func step(_ state: State, _ input: Input, returning output: Output?) -> State?

  /// The object that `input` is about, or nil if it may concern them all, in which case the history is not split.
  func key(of input: Input) -> Key?

  /// Whether `input`, answered with `output`, leaves every state that allows the answer as it is.
  ///
  /// Saying so is not needed, but saves work.
  func isReadOnly(_ input: Input, returning output: Output?) -> Bool

  /// Whether `state` can no longer be followed by `input` answered with `output`, whatever comes between.
  ///
  /// Saying so is not needed, but saves work where states only grow.
  func rulesOut(_ state: State, _ input: Input, returning output: Output) -> Bool

  /// The operation in words, such as `get("a") → "1"`; an `output` of nil was never seen.
  func describe(_ input: Input, returning output: Output?) -> Text

  /// The state in words.
  func describe(state: State) -> Text

  /// The value that the operation writes or reads, for a report to follow; nil if it has none.
  func value(of input: Input, returning output: Output?) -> String?

  /// The index of the write that `output` visibly contradicts, among writes in the order in which they took effect.
  ///
  /// It only chooses what a report points at. With nil, that is the last write.
  func write(contradictedBy output: Output, among writes: [Input]) -> Int?
}

extension SequentialModel {
  public func key(of input: Input) -> Key? { nil }

  public func isReadOnly(_ input: Input, returning output: Output?) -> Bool { false }

  public func rulesOut(_ state: State, _ input: Input, returning output: Output) -> Bool { false }

  public func describe(_ input: Input, returning output: Output?) -> Text {
    let answer: Text = output.map { Text(describing: $0) } ?? "no answer"
    return "\(input) → \(answer)"
  }

  public func describe(state: State) -> Text { "\(state)" }

  /// Names no value.
  public func value(of input: Input, returning output: Output?) -> String? { nil }

  /// Singles out no write.
  public func write(contradictedBy output: Output, among writes: [Input]) -> Int? { nil }
}
