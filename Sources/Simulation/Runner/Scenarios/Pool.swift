import Checkers

/// Judges what all seeds of a scenario come to together, in bands: one after the other gives more points and asks for more.
public struct Pool: Sendable {
  /// What is measured over all seeds.
  public struct Quantity: Sendable {
    /// With its unit: "ms for 99 % of the pages".
    public let name: String
    /// What verdicts show. The name is a key in JSON reports, so it cannot be reworded.
    public let title: Text
    public let isToBeGreat: Bool
    /// Nil if there was nothing to measure.
    public let value: @Sendable (Tally) -> Int?

    /// - Parameters:
    ///   - title: what verdicts show; the name by default.
    ///   - isToBeGreat: whether bands ask for at least so much, instead of at most.
    public init(
      _ name: String, title: Text? = nil, isToBeGreat: Bool = false,
      value: @escaping @Sendable (Tally) -> Int?
    ) {
      self.name = name
      self.title = title ?? Text(verbatim: name)
      self.isToBeGreat = isToBeGreat
      self.value = value
    }

    func bound(_ limit: Int) -> BoundedQuantity.Bound { isToBeGreat ? .atLeast(limit) : .atMost(limit) }
  }

  public struct Band: Sendable {
    /// What it gives beside the points of the bands below it.
    public let points: Int
    /// For each quantity what it asks for, if anything.
    public let limits: [Int?]

    public init(points: Int, _ limits: [Int?]) {
      self.points = points
      self.limits = limits
    }
  }

  /// What all seeds come to together.
  public struct Verdict: Sendable, Equatable {
    /// Of each quantity; nil if there was nothing to measure.
    public let values: [Int?]
    /// How many bands are reached, from the lowest on.
    public let reached: Int
    public let points: Int
    /// What there is to say beside, the most important line first.
    public var remarks: [Text] = []
  }

  /// What is broken where the highest band is missed.
  public let requirement: Requirement
  /// With fewer seeds nothing is judged: percentiles of a few runs are luck.
  public let leastSeeds: Int
  public let quantities: [Quantity]
  /// From the lowest to the highest.
  public let bands: [Band]
  /// What there is to say beside the quantities, a line each.
  public let remarks: @Sendable (Tally) -> [Text]

  public init(
    requirement: Requirement, leastSeeds: Int, quantities: [Quantity], bands: [Band],
    remarks: @escaping @Sendable (Tally) -> [Text] = { _ in [] }
  ) {
    self.requirement = requirement
    self.leastSeeds = leastSeeds
    self.quantities = quantities
    self.bands = bands
    self.remarks = remarks
  }

  /// The points of all bands.
  public var points: Int { bands.reduce(0) { $0 + $1.points } }

  /// Which bands are reached, up to the first one that is not.
  public func judge(_ tally: Tally) -> Verdict {
    let values = quantities.map { $0.value(tally) }
    let reached = bands.prefix { missed(by: values, in: $0).isEmpty }
    return Verdict(
      values: values, reached: reached.count, points: reached.reduce(0) { $0 + $1.points },
      remarks: remarks(tally))
  }

  /// Why a verdict gives no more points; nil if it gives all of them.
  public func message(for verdict: Verdict) -> Text? {
    guard verdict.reached < bands.count else { return nil }
    let reasons = missed(by: verdict.values, in: bands[verdict.reached]).map { position, limit -> Text in
      let quantity = quantities[position]
      let value: Text = verdict.values[position].map { "\($0)" } ?? "none"
      let required: Text = quantity.isToBeGreat ? "required: at least \(limit)" : "required: at most \(limit)"
      return "\(quantity.title): \(value) (\(required))"
    }
    let reached: Text =
      verdict.reached == 0
      ? "reached none of the \(bands.count) bands, for \(verdict.points) of \(points) points."
      : "reached band \(verdict.reached) of \(bands.count), for \(verdict.points) of \(points) points."
    let next: Text = "Not met for band \(verdict.reached + 1)"
    let remark: Text = verdict.remarks.first.map { "\($0); " } ?? ""
    return "\(requirement.title): \(remark)\(reached) \(next): \(reasons.joined(by: "; "))."
  }

  /// All that the highest band asks for, as it was measured.
  public func measurements(of verdict: Verdict) -> [BoundedQuantity] {
    zip(quantities, zip(verdict.values, bands.last?.limits ?? [])).compactMap { quantity, measured in
      guard let value = measured.0, let limit = measured.1 else { return nil }
      return BoundedQuantity(
        quantity: Text(verbatim: quantity.name), value: value, bound: quantity.bound(limit))
    }
  }

  /// Whether a value is what a limit asks for.
  public func isMet(_ limit: Int, by value: Int?, of quantity: Quantity) -> Bool {
    value.map {
      BoundedQuantity(quantity: Text(verbatim: quantity.name), value: $0, bound: quantity.bound(limit))
        .isWithinBound
    } ?? false
  }

  private func missed(by values: [Int?], in band: Band) -> [(position: Int, limit: Int)] {
    quantities.indices.compactMap { position in
      guard let limit = band.limits[position], !isMet(limit, by: values[position], of: quantities[position])
      else { return nil }
      return (position, limit)
    }
  }
}

extension ScenarioResult {
  /// What becomes of a result whose seeds have all passed: their sum decides. Of too few seeds nothing is made.
  ///
  /// - Parameter seeds: How many seeds the tallies are of, if not one each.
  public mutating func judgeTogether(_ tallies: [Tally], seeds: Int? = nil, by pool: Pool) {
    let seeds = seeds ?? tallies.count
    guard seeds >= pool.leastSeeds else {
      outcome = .notExercised
      message =
        """
        \(seeds) seeds passed, but the bands are scored over all seeds together and need at least \
        \(pool.leastSeeds) seeds
        """
      return
    }
    let verdict = pool.judge(tallies.reduce(into: Tally()) { $0.merge($1) })
    pooled = verdict
    measurements = (measurements + pool.measurements(of: verdict)).worst
    guard let reason = pool.message(for: verdict) else { return }
    outcome = .failed
    message = reason
  }
}
