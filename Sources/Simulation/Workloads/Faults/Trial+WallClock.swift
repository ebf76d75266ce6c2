import LabKit
import Runner

extension Trial {
  /// Sets a node's wall clock forward or back, by anything from milliseconds to hours.
  package func jumpWallClock(of node: Int) {
    let scale = choices.element(of: [100_000, 10_000_000, 7_200_000_000])
    command(
      .setClock(node: node, driftPartsPerMillion: 0, wallOffsetMicroseconds: choices.next(in: -scale...scale))
    )
  }
}
