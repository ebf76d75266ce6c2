/// One part of a work that several runs or machines share: the third of sixteen is 3/16.
package struct Shard: Sendable {
  package let number: Int
  package let count: Int

  package init?(argument: String) {
    let parts = argument.split(separator: "/", omittingEmptySubsequences: false).map { Int($0) }
    guard parts.count == 2, let number = parts[0], let count = parts[1], number > 0, number <= count else {
      return nil
    }
    self.number = number
    self.count = count
  }

  /// Whether a submission belongs to it. The digests are as good as random.
  package func holds(_ digest: String) -> Bool {
    (Int(digest.prefix(8), radix: 16) ?? 0) % count == number - 1
  }

  /// Its part of a list, as long as the others' to one.
  package func part<Element>(of list: [Element]) -> [Element] {
    list.enumerated().filter { $0.offset % count == number - 1 }.map(\.element)
  }
}
