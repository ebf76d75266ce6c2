/// Numbers distinct values from 0.
@_spi(Checker) public struct ValueInterner<Value: Hashable> {
  /// By id.
  public private(set) var values: [Value] = []
  private var ids: [Value: Int] = [:]

  /// Creates an empty table.
  public init() {}

  /// The value's id, which is new if the value is.
  public mutating func id(of value: Value) -> Int {
    if let id = ids[value] { return id }
    ids[value] = values.count
    values.append(value)
    return values.count - 1
  }
}
