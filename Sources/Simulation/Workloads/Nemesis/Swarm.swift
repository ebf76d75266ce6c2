import LabKit
import Runner

/// One seed's random subset of a scenario's features (Groce et al., "Swarm Testing", ISSTA 2012).
///
/// Features suppress each other: frequent deletes keep a store small, and partitions hide what crashes would show. So each
/// seed leaves some out and takes others to an extreme. Each choice depends only on the seed and the feature's name.
package struct Swarm {
  /// The run that the choices are for.
  package let trial: Trial
  private let phase: UInt64

  /// Creates the configuration of a run, or of one `phase` of a long run.
  package init(_ trial: Trial, phase: Int = 0) {
    self.trial = trial
    self.phase = UInt64(phase)
  }

  /// One seed in four has every feature with its usual setting, for bugs that need many at once.
  private var usesEverything: Bool { draw("everything", in: 0...3) == 0 }

  func draw(_ name: String, in range: ClosedRange<Int>) -> Int {
    let key = stableHash(name)
    let number =
      trial.fullSeed?.number(for: Mixing.combine(key, phase))
      ?? Mixing.combine(Mixing.combine(trial.seed, phase), key)
    return Mixing.reduce(number, to: range)
  }

  /// Whether this seed has a feature. About five seeds in eight do.
  package func enables(_ feature: String) -> Bool { usesEverything || draw(feature, in: 0...1) == 0 }

  /// Whether this seed has an expensive feature. One seed in ten does.
  package func isRare(_ feature: String) -> Bool { draw(feature, in: 0...9) == 0 }

  /// Whether this seed ends with a check whose result hardly depends on the seed, so that a sample is enough.
  package func samples(_ check: String, oneIn period: Int) -> Bool { draw(check, in: 1...period) == 1 }

  /// The usual value of a setting or, in about three seeds of eight, one of its extremes.
  package func setting<Value>(_ name: String, _ usual: Value, or extremes: Value...) -> Value {
    enables(name) ? usual : extremes[draw(name + "-extreme", in: 0...extremes.count - 1)]
  }

  /// How often something happens: as usual, never, or extremely often.
  package func rate(_ name: String, _ usual: Int, or extreme: Int) -> Int {
    setting(name, usual, or: 0, extreme)
  }

  /// Some of the options, and at least one, in their order.
  package func subset<Option>(_ name: String, of options: [Option]) -> [Option] {
    let kept = draw(name, in: 0...options.count - 1)
    return options.indices.filter { $0 == kept || enables("\(name)-\($0)") }.map { options[$0] }
  }

  /// An unreliable link, with some of loss, duplication and long delays.
  package func link(allowsDuplicates: Bool = true) -> LinkProfile {
    var link = LinkProfile.harsh
    link.lossPartsPerMillion = rate("loss", link.lossPartsPerMillion, or: 300_000)
    link.duplicationPartsPerMillion =
      allowsDuplicates ? rate("duplication", link.duplicationPartsPerMillion, or: 500_000) : 0
    link.tailPartsPerMillion = rate("delay", link.tailPartsPerMillion, or: 400_000)
    return link
  }
}
