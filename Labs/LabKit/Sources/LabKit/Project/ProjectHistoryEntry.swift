/// What a request did, in the terms of the history checkers.
public struct ProjectHistoryEntry: Codable, Sendable {
  /// One read or write. Values are compared as text.
  public struct Step: Codable, Sendable {
    /// What a step does.
    @_spi(Checker) public enum Kind: Int, Codable, Sendable {
      case read, write, append, delete, swapped, notSwapped, readList
    }

    /// What it does.
    @_spi(Checker) public let kind: Kind
    /// The key that it reads or writes.
    @_spi(Checker) public let key: String
    /// Its value; for a comparison, the new value and then the expected one. An absent value is left out.
    @_spi(Checker) public let values: [String]

    private init(_ kind: Kind, _ key: String, _ values: [Any?]) {
      self.kind = kind
      self.key = key
      self.values = values.compactMap { $0.map { "\($0)" } }
    }

    /// Read a value, or nil if the key was absent.
    public static func read(_ key: String, _ value: Any?) -> Step { Step(.read, key, [value]) }
    /// Wrote a value.
    public static func write(_ key: String, _ value: some CustomStringConvertible) -> Step {
      Step(.write, key, [value])
    }
    /// Appended to a text or, in a transaction, to a list.
    public static func append(_ key: String, _ value: some CustomStringConvertible) -> Step {
      Step(.append, key, [value])
    }
    /// Made the key absent. Not for transactions.
    public static func delete(_ key: String) -> Step { Step(.delete, key, []) }
    /// Read a whole list. Only for transactions.
    public static func readList(_ key: String, _ values: [Int]) -> Step { Step(.readList, key, values) }

    /// Wrote `new` if the key held `expected`. Not for transactions.
    public static func compareAndSet(
      _ key: String, expected: Any?, new: some CustomStringConvertible, swapped: Bool
    ) -> Step {
      Step(swapped ? .swapped : .notSwapped, key, [new, expected])
    }
  }

  /// How a request ended.
  @_spi(Checker) public enum Ending: Int, Codable, Sendable { case ok, failed, unknown }

  /// How it ended.
  @_spi(Checker) public let ending: Ending
  /// What it did or tried to do.
  @_spi(Checker) public let steps: [Step]

  /// The steps took effect. A request without a reply always counts as `unknown` instead.
  public static func ok(_ steps: [Step]) -> Self { Self(ending: .ok, steps: steps) }
  /// The steps did not take effect, and never will.
  public static func failed(_ steps: [Step]) -> Self { Self(ending: .failed, steps: steps) }
  /// The steps may have taken effect, or may do so later.
  public static func unknown(_ steps: [Step]) -> Self { Self(ending: .unknown, steps: steps) }
}
