import Workloads

extension Swarm {
  /// The usual names or, in some seeds, as many that are prefixes of each other or differ only in case.
  ///
  /// Unlike `names`, these have no separators: the provided events use them, and the handouts suggest ids that do.
  func similarNames(_ name: String, _ usual: [String]) -> [String] {
    guard let stem = usual.first, shapeHas(name + "-similar") else { return usual }
    return usual.indices.map { $0 == 2 ? stem.uppercased() : stem + String(repeating: "1", count: $0) }
  }
}
