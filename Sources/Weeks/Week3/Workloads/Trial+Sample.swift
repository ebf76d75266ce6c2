import LabKit
import Runner

extension Trial {
  /// The oldest, the newest and some random items, `count` of each. Reading back every item would double a run's cost.
  func sample<Item>(_ items: [Item], each count: Int) -> [Item] {
    guard items.count > 3 * count else { return items }
    let middle = Array(items.dropFirst(count).dropLast(count))
    return items.prefix(count) + (0..<count).map { _ in choices.element(of: middle) } + items.suffix(count)
  }
}
