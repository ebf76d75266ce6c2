/// Numbers the values in transactions, because the checkers work on integers.
struct ValueCodes {
  /// An integer in a list stands for itself, which keeps long lists fast. Those below this one are reserved for codes.
  private static let minPlainElement: Int = .min / 2

  /// The values that have a code, in the order of their codes.
  private(set) var literals: [String] = []
  private var codes: [String: Int] = [:]

  /// A value's code, counted from 0.
  mutating func code(for value: EDN) -> Int {
    let literal: String = value.literal
    if let code = codes[literal] { return code }
    codes[literal] = literals.count
    literals.append(literal)
    return literals.count - 1
  }

  /// The integer that stands for an element of a list.
  mutating func element(at index: Int, in tokens: EDNTokens) -> Int {
    if let number = tokens.integer(at: index), number >= Self.minPlainElement { return number }
    return .min + code(for: tokens.value(at: index))
  }

  /// The integers that stand for the elements of a list, or nil if the value is not a list.
  mutating func elements(at index: Int, in tokens: EDNTokens) -> [Int]? {
    guard tokens.list[index].kind == .vector else { return nil }
    return tokens.integers(at: index, minimum: Self.minPlainElement)
      ?? tokens.mapElements(of: index) { element(at: $0, in: tokens) }
  }

  /// An element as the file has it.
  func literal(ofElement element: Int) -> String {
    element < Self.minPlainElement ? literals[element - .min] : String(element)
  }
}
