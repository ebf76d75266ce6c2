extension Array where Element: Hashable {
  /// The first occurrence of each element, in order.
  var withoutRepeats: [Element] {
    var seen: Set<Element> = []
    return filter { seen.insert($0).inserted }
  }
}
