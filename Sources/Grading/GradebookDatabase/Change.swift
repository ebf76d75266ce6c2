/// One line of the gradebook's log: who changed what, when and why.
public struct Change: Sendable, Equatable {
  public enum Action: String, Sendable, CaseIterable {
    case enrolled, left, received, graded, adjusted, extended, rejudging, applied, dropped, merged, exported,
      released
    case newKey = "new key"
    case settings, documented
    case removed, assigned, held, resolved, corrected
    case overridden, accommodated, renamed, withdrawn
    case teamed = "team"
    case handedOut = "handed out"
    /// The effect of other changes on a grade.
    case grade
  }

  public var id: Int64
  public var milliseconds: Int
  public var who: String
  public var action: String
  public var student: String?
  public var week: String?
  public var assignment: String?
  public var words: String
  public var reason: String
}
