extension Experiment {
  /// Why it cannot be carried out, in a sentence that names what is wrong; nil if it can.
  public func problem(among pages: [SystemPage]) -> String? {
    guard let page = pages.first(where: { $0.name == system }) else {
      return "There is no system \"\(system)\"; there is \(Self.names(pages.map(\.name)))."
    }
    if steadyState.isEmpty { return "It has no steady state: nobody would know whether the fault did it." }
    if hypothesis.isEmpty { return "It has no hypothesis: whatever happens, nothing is learnt." }
    if faults.isEmpty { return "It has no fault." }
    return (steadyState + hypothesis + [abort]).lazy.compactMap { $0.problem(on: page) }.first
      ?? faults.lazy.compactMap { $0.problem(on: page) }.first ?? tooMany
  }

  /// Faults that hit several nodes at one time, or one right after the other: no page promises anything for that.
  private var tooMany: String? {
    var before: Set<String> = []
    for second in 0..<ExperimentBounds.lengthSeconds {
      let hit = Set(faults.filter { $0.isActive(inSecond: second) }.map(\.node))
      if hit.count > 1 {
        let what = "In second \(second) it hits \(Self.names(hit.sorted())) at one time"
        return "\(what); the blast radius is one node, and no page promises anything beyond."
      }
      if let node = hit.first, let last = before.first, node != last {
        let what = "In second \(second) it hits \"\(node)\", and \"\(last)\" was in trouble until then"
        return "\(what): leave a second between two nodes."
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
      "\"\(self)\" says nothing: an experiment lasts from second 0 to \(ExperimentBounds.lengthSeconds)."
  }
}

extension Fault {
  fileprivate func problem(on page: SystemPage) -> String? {
    if !page.nodes.contains(node) {
      return "\"\(page.name)\" has no node \"\(node)\"; it has \(Experiment.names(page.nodes))."
    }
    let fault = "The \(kind) of \"\(node)\""
    let (first, last) = (ExperimentBounds.firstFaultSecond, ExperimentBounds.lengthSeconds)
    if forSeconds < 0 { return "\(fault) lasts \(forSeconds) s; no fault has a negative length." }
    if atSecond < first {
      return "\(fault) begins in second \(atSecond); until second \(first) the steady state is looked at."
    }
    // Compared so that no sum overflows.
    guard atSecond > last || forSeconds > last - atSecond else { return nil }
    return "\(fault) outlasts the experiment, which ends in second \(last)."
  }
}
