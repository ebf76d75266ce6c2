import Runner

/// Makes one failing run smaller: by whole kinds of things first, and then by single steps.
///
/// Sets of things are reduced by Zeller and Hildebrandt's delta debugging (IEEE Transactions on Software Engineering, 2002).
final class Search {
  let tries: Tries
  var best: Candidate {
    didSet {
      guard best.cost < lowestCost else { return }
      lowestCost = best.cost
      tries.noteProgress()
    }
  }
  /// `best` may cost more while another seed is shrunk.
  private var lowestCost: Int

  private static let maxShortening: Int = 256
  /// A try may have this share of the best run's events, because fewer faults are worth some more events.
  private static let maxGrowthPercent: Int = 130

  init(_ tries: Tries, from start: Candidate) {
    self.tries = tries
    best = start
    lowestCost = start.cost
  }

  func run(isContinued: Bool) {
    // A scattered scenario starts new processes for every run, which takes too long to try hundreds of seeds.
    guard !tries.shrinker.scenario.isScattered else { return descend() }
    let startCost = best.cost
    if !isContinued {
      // Ends the run where its history first contradicts itself.
      adopt { ($0.judgesEarly, $0.judgesSparsely) = (true, true) }
      removeKinds()
      takeSmallerSeed()
      // Seeds that did not help say nothing about the steps.
      tries.noteProgress()
    }
    descend()
    // If neither a smaller seed nor a single step has helped, the run is a fixed script.
    guard isContinued || best.cost < startCost else { return }
    restartFromOtherSeeds(isContinued: isContinued)
  }

  /// Leaves out of the best run what it can.
  func descend() {
    removeKinds()
    guard best.result.isUnconditional else { return removeMessageFaults() }
    removeSubjects()
    removeSteps()
    removeMessageFaults()
    shortenWaits()
    removeSteps()
  }

  /// Makes a run the best one if it fails in the same way and is no bigger.
  func adopt(_ alterations: Alterations, _ result: SuiteRunner.SeedResult) -> Bool {
    guard result.failsLike(best.result) else { return false }
    let candidate = Candidate(alterations, result)
    guard candidate.cost <= best.cost else { return false }
    best = candidate
    return true
  }

  private func adopt(first candidates: some Sequence<Alterations>) -> Int? {
    tries.first(of: candidates, within: best.limit(percent: Self.maxGrowthPercent), accepts: adopt)
  }

  /// Tries one change of the best run, and returns whether the best run has it afterwards.
  @discardableResult
  private func adopt(_ change: (inout Alterations) -> Void) -> Bool {
    var changed = best.alterations
    change(&changed)
    return changed == best.alterations || adopt(first: [changed]) != nil
  }

  // MARK: What may be left out

  /// Removes each kind of fault as a whole, and shortens all waits together.
  private func removeKinds() {
    adopt { $0.extraordinary = [] }
    guard best.result.isUnconditional else { return }
    adopt { $0.skipsFinalWork = true }
    for kind in FaultKind.allCases where best.result.faultKinds.contains(kind) {
      adopt { $0.leftOutFaults = ($0.leftOutFaults ?? []).union([kind]) }
    }
    guard best.result.steps.contains(.wait), best.alterations.waitDivisor == nil else { return }
    _ = [8, 3, 2].first { divisor in adopt { $0.waitDivisor = divisor } }
  }

  /// Removes whole clients, keys and accounts. Unlike step numbers, their names stay the same when the run changes.
  private func removeSubjects() {
    guard adopt({ $0.leftOutSubjects = $0.leftOutSubjects ?? [] }) else { return }
    reduce(\.result.subjects) { $1.leftOutSubjects?.formUnion($0) }
  }

  private func removeSteps() {
    reduce {
      $0.steps { $0 != .fixed }
    } without: {
      $1.leftOut.formUnion($0)
    }
  }

  private func shortenWaits() {
    for divisor in [16, 4, 2] {
      reduce { best in
        best.steps { $0 == .wait }.filter { best.alterations.shortened[$0, default: 1] < Self.maxShortening }
      } without: { steps, alterations in
        for step in steps { alterations.shortened[step, default: 1] *= divisor }
      }
    }
  }

  /// Keeps only those lost, duplicated and delayed messages that the failure needs.
  private func removeMessageFaults() {
    let messages = ExtraordinaryMessages.of(best.result.trace)
    guard adopt({ $0.extraordinary = messages }) else { return }
    reduce {
      $0.alterations.extraordinary ?? []
    } without: { messages, alterations in
      alterations.extraordinary?.removeAll(where: Set(messages).contains)
    }
  }

  /// Leaves out as many of the parts of a run as it can: halves first, then smaller shares, then one after another. The
  /// latest come first, because removing them does not change the earlier ones.
  private func reduce<Part>(
    _ parts: (Candidate) -> [Part], without: @escaping (ArraySlice<Part>, inout Alterations) -> Void
  ) {
    var size = max(1, parts(best).count / 2)
    while !tries.areUsedUp {
      let cost = best.cost
      var end = Int.max
      while end > 0 {
        let all = parts(best)
        end = min(end, all.count)
        let candidates = stride(from: end, to: 0, by: -size).lazy.map { [best, size] end in
          var candidate = best.alterations
          without(all[max(0, end - size)..<end], &candidate)
          return candidate
        }
        guard let position = adopt(first: candidates) else { break }
        end -= size * (position + 1)
      }
      if size > 1 { size /= 2 } else if best.cost == cost { return }
    }
  }
}

extension Candidate {
  /// The numbers of the steps that are still taken, of some kinds.
  fileprivate func steps(where isIncluded: (Step) -> Bool) -> [Int] {
    result.steps.indices.filter { isIncluded(result.steps[$0]) && !alterations.leftOut.contains($0) }
  }
}
