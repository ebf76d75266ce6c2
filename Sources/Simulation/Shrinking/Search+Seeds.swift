import Runner

/// One seed's run may be long whatever is left out of it, so the search also looks for the failure in other seeds.
extension Search {
  /// The search ends after so many seeds, or so many descents, in a row that find nothing smaller.
  private static let maxFruitlessSeeds: Int = 300
  private static let maxFruitlessDescents: Int = 6
  /// A new seed is worth a descent if its run has at most this share of the best run's events.
  private static let maxStartPercent: Int = 400

  private var isWorthOtherSeeds: Bool { best.events > tries.shrinker.effort.eventsOfShortRun }

  /// Spends up to a quarter of the effort on seeds that fail sooner, because every later try costs as much as the best run.
  func takeSmallerSeed() {
    var next = 1
    while isWorthOtherSeeds, tries.work < tries.shrinker.effort.events / 4 {
      var isAdopted = false
      let seeds = (next..<next + Self.maxFruitlessSeeds / 4).lazy.map(reducedSwarm)
      let position = tries.first(of: seeds, within: best.limit(percent: 100)) { alterations, result in
        isAdopted = adopt(alterations, result)
        return isAdopted || tries.work >= tries.shrinker.effort.events / 4
      }
      guard let position, isAdopted else { return }
      next += position + 1
    }
  }

  /// Shrinks other failing seeds too, and keeps the smallest result.
  func restartFromOtherSeeds(isContinued: Bool) {
    // A continued search draws other seeds than the first one did.
    var next = 10_000 * (isContinued ? best.cost : 1)
    var fruitless = 0
    while isWorthOtherSeeds, fruitless < Self.maxFruitlessDescents {
      let champion = best
      let seeds = (next..<next + Self.maxFruitlessSeeds).lazy.map(reducedSwarm)
      let limit = best.limit(percent: best.result.isUnconditional ? Self.maxStartPercent : 120)
      let position = tries.first(of: seeds, within: limit) { alterations, result in
        guard result.failsLike(champion.result) else { return false }
        best = Candidate(alterations, result)
        return true
      }
      guard let position else { return }
      next += position + 1
      descend()
      fruitless = best.cost * 10 < champion.cost * 9 ? 0 : fruitless + 1
      if best.cost >= champion.cost { best = champion }
    }
  }

  /// Another seed with few nodes, and without the kinds of fault, the subjects and the waits that the best run does without.
  ///
  /// The best run may do without something by luck, so some of the seeds get it back.
  private func reducedSwarm(_ number: Int) -> Alterations {
    let (scenario, known) = (tries.shrinker.scenario, best.alterations)
    var swarm = Alterations()
    // A scripted seed has the shortest script and the fewest kinds of fault.
    let seed =
      number % 3 == 2
      ? SuiteRunner.seed(number, base: tries.shrinker.seed)
      : scenario.seed(number, like: known.seed ?? tries.shrinker.seed)
    swarm.seed = seed
    swarm.nodes = number % 5 == 4 ? nil : scenario.clusterSizes(for: seed).min()
    (swarm.judgesEarly, swarm.skipsFinalWork) = (known.judgesEarly, known.skipsFinalWork)
    swarm.judgesSparsely = known.judgesSparsely
    if known.extraordinary == [], number % 11 < 8 { swarm.extraordinary = [] }
    guard best.result.isUnconditional, number % 11 < 8 else { return swarm }
    swarm.leftOutFaults = known.leftOutFaults
    swarm.leftOutSubjects = number % 7 < 3 ? known.leftOutSubjects : nil
    swarm.waitDivisor = [known.waitDivisor, 2, nil, 4][number % 4]
    return swarm
  }
}
