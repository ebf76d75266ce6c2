import LabKit
import Runner

extension LinkProfile {
  /// One message in ten is lost, one in ten is duplicated, and one in eight is delayed by up to 1.2 s.
  package static let harsh: LinkProfile = LinkProfile(
    delayMicroseconds: 500...15_000, lossPartsPerMillion: 100_000, duplicationPartsPerMillion: 100_000,
    tailPartsPerMillion: 120_000, tailMicroseconds: 1_200_000)
}

extension Trial {
  /// Makes both links between two nodes harsh.
  package func disturb(_ first: Int, _ second: Int) {
    command(.setLink(from: first, to: second, .harsh))
    command(.setLink(from: second, to: first, .harsh))
  }
}
