import LabKit

/// A set of items that merges by union.
public struct Cart: ShoppingCart {
  /// The items in the cart.
  public private(set) var items: Set<String> = []

  /// Creates an empty cart.
  public init() {}

  /// Adds an item.
  public mutating func add(_ item: String) { items.insert(item) }

  /// Removes an item.
  public mutating func remove(_ item: String) { items.remove(item) }

  /// Adds the items of a concurrent version.
  public mutating func merge(_ other: Cart) { items.formUnion(other.items) }
}
