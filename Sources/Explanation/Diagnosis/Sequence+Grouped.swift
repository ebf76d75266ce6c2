extension Sequence {
  /// The elements in groups with equal keys. Both keep their order, so that no output depends on hashing.
  package func grouped<Key: Hashable>(by key: (Element) -> Key) -> [[Element]] {
    var (positions, groups) = ([Key: Int](), [[Element]]())
    for element in self {
      let key = key(element)
      if let position = positions[key] {
        groups[position].append(element)
      } else {
        positions[key] = groups.count
        groups.append([element])
      }
    }
    return groups
  }
}
