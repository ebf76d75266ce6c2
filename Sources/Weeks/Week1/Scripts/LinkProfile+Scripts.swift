import LabKit

extension LinkProfile {
  /// An ordinary link on which a later message never overtakes an earlier one.
  static let steady: LinkProfile = .constant(milliseconds: 5)
  /// Unlike a cut, this spares the messages that are already in flight.
  static let losingEverything: LinkProfile = LinkProfile(lossPartsPerMillion: 1_000_000)

  /// A reliable link with a constant delay.
  static func constant(milliseconds: Int) -> LinkProfile {
    LinkProfile(delayMicroseconds: milliseconds * 1_000...milliseconds * 1_000)
  }
}
