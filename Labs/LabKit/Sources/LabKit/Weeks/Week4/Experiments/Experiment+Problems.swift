extension Experiment {
  /// Why it cannot be carried out, in a sentence that names what is wrong; nil if it can.
  public func problem(among pages: [SystemPage]) -> String? {
    guard let page = pages.first(where: { $0.name == system }) else {
      return "There is no system \"\(system)\". Choose one of \(Self.names(pages.map(\.name)))."
    }
    if steadyState.isEmpty {
      return "It has no steady state. Add one, so that you can tell whether the fault caused a change."
    }
    if hypothesis.isEmpty {
      return "It has no hypothesis. Add a condition that you expect to hold despite the fault."
    }
    if faults.isEmpty { return "It has no fault. Add at least one." }
    return (steadyState + hypothesis + [abort]).lazy.compactMap { $0.problem(on: page) }.first
      ?? faults.lazy.compactMap { $0.problem(on: page) }.first ?? tooMany
  }

  /// Faults that hit several nodes at one time, or one right after the other: no page promises anything for that.
  private var tooMany: String? {
    var before: Set<String> = []
    for second in 0..<ExperimentBounds.lengthSeconds {
      let hit = Set(faults.filter { $0.isActive(inSecond: second) }.map(\.node))
      if hit.count > 1 {
        return "In second \(second), faults hit \(Self.names(hit.sorted())) at the same time. "
          + "Limit the blast radius to one node, because the systems guarantee nothing beyond that."
      }
      if let node = hit.first, let last = before.first, node != last {
        return "In second \(second), a fault hits \"\(node)\" just as a fault on \"\(last)\" ends. "
          + "Leave at least 1 s between faults on different nodes."
      }
      before = hit
    }
    return nil
  }

  static func names(_ names: [String]) -> String { names.map { "\"\($0)\"" }.joined(separator: ", ") }
}

extension Condition {
  fileprivate func problem(on page: SystemPage) -> String? {
    guard page.position(of: metric) != nil else {
      return
        "\"\(page.name)\" has no metric \"\(metric)\"; it has \(Experiment.names(page.metrics.map(\.name)))."
    }
    guard let fromSecond, !(0..<ExperimentBounds.lengthSeconds).contains(fromSecond) else { return nil }
    return
      "The condition \"\(self)\" starts outside the experiment, which runs from second 0 to "
      + "\(ExperimentBounds.lengthSeconds)."
  }
}

extension Fault {
  fileprivate func problem(on page: SystemPage) -> String? {
    if !page.nodes.contains(node) {
      return "\"\(page.name)\" has no node \"\(node)\"; it has \(Experiment.names(page.nodes))."
    }
    let fault = "The \(kind) fault on \"\(node)\""
    let (first, last) = (ExperimentBounds.firstFaultSecond, ExperimentBounds.lengthSeconds)
    if forSeconds < 0 { return "\(fault) lasts \(forSeconds) s, but a duration must not be negative." }
    if atSecond < first {
      return "\(fault) begins in second \(atSecond). Start it in second \(first) or later, because the "
        + "steady state is measured until then."
    }
    // Compared so that no sum overflows.
    guard atSecond > last || forSeconds > last - atSecond else { return nil }
    return "\(fault) outlasts the experiment, which ends in second \(last)."
  }
}
