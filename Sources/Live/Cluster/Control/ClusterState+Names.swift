extension ClusterState {
  /// The nodes that a user means by a number, a node's name, or a service such as `orders` or `order-service`.
  package func nodes(named word: String) -> [Node] {
    let name = word.lowercased()
    let service = Self.serviceName(name)
    return nodes.filter { node in
      let services: [String] = [node.kind, node.service ?? node.kind]
      return name == node.name || name == "\(node.id)" || services.contains(service)
        || services.contains(service + "s")
    }
  }

  /// The names that `nodes(named:)` knows.
  package var names: [String] { Set(nodes.flatMap { [$0.name, $0.service ?? $0.kind] }).sorted() }

  /// A name without the ending `-service`, which `--target-services` accepts.
  package static func serviceName(_ word: String) -> String {
    word.hasSuffix("-service") ? String(word.dropLast("-service".count)) : word
  }
}
