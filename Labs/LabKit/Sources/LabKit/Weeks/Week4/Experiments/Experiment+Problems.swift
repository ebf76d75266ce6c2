extension Experiment {
  /// Why it cannot be carried out, in a sentence that names what is wrong; nil if it can.
  public func problem(among pages: [SystemPage]) -> String? { firstProblem(among: pages)?.description }

  /// The same as `problem(among:)`, as data.
  @_spi(Checker) public func firstProblem(among pages: [SystemPage]) -> ExperimentProblem? {
    guard let page = pages.first(where: { $0.name == system }) else {
      return .unknownSystem(system: system, choices: Self.names(pages.map(\.name)))
    }
    if steadyState.isEmpty {
      return .noSteadyState
    }
    if hypothesis.isEmpty {
      return .noHypothesis
    }
    if faults.isEmpty { return .noFault }
    return (steadyState + hypothesis + [abort]).lazy.compactMap { $0.problem(on: page) }.first
      ?? faults.lazy.compactMap { $0.problem(on: page) }.first ?? tooMany
  }

  /// Faults that hit several nodes at one time, or one right after the other: no page promises anything for that.
  private var tooMany: ExperimentProblem? {
    var before: Set<String> = []
    for second in 0..<ExperimentBounds.lengthSeconds {
      let hit = Set(faults.filter { $0.isActive(inSecond: second) }.map(\.node))
      if hit.count > 1 {
        return .simultaneousFaults(second: second, nodes: Self.names(hit.sorted()))
      }
      if let node = hit.first, let last = before.first, node != last {
        return .adjacentFaults(second: second, node: node, previous: last)
      }
      before = hit
    }
    return nil
  }

  static func names(_ names: [String]) -> String { names.map { "\"\($0)\"" }.joined(separator: ", ") }
}

extension Condition {
  fileprivate func problem(on page: SystemPage) -> ExperimentProblem? {
    guard page.position(of: metric) != nil else {
      return .unknownMetric(
        system: page.name, metric: metric, choices: Experiment.names(page.metrics.map(\.name)))
    }
    guard let fromSecond, !(0..<ExperimentBounds.lengthSeconds).contains(fromSecond) else { return nil }
    return .outOfRange(condition: self)
  }
}

extension Fault {
  fileprivate func problem(on page: SystemPage) -> ExperimentProblem? {
    if !page.nodes.contains(node) {
      return .unknownNode(system: page.name, node: node, choices: Experiment.names(page.nodes))
    }
    let (first, last) = (ExperimentBounds.firstFaultSecond, ExperimentBounds.lengthSeconds)
    if forSeconds < 0 { return .negativeDuration(fault: self) }
    if atSecond < first {
      return .tooEarly(fault: self)
    }
    // Compared so that no sum overflows.
    guard atSecond > last || forSeconds > last - atSecond else { return nil }
    return .tooLate(fault: self)
  }
}
