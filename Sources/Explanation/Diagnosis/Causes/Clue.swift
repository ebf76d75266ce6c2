/// A reason to believe that an event is near the cause of a failure.
///
/// `labdev screens` switches each one off in turn. A clue stays only if the screens get worse without it.
package enum Clue: String, CaseIterable, Sendable {
  case subjectDecision, lastOfKind, repeatedWrite, causalChain, subjectWrite, annotation, subjectMention,
    turningPoint
  case previousChange, rarity, repetition
  case peerReply, unansweredMessage

  /// What the clue adds to an event's score.
  var weight: Int {
    switch self {
    // The step that decided the subject's fate: its last write on a stuck node or before a restart, or the commit of an entry. It outranks any two weak clues.
    case .subjectDecision: 70
    // A stuck run has no failing event, so one round of what the blamed node still does must come before its history.
    case .lastOfKind: 55
    // A message that changes the subject twice was applied twice.
    case .repeatedWrite: 45
    // The direct cause of the failing event gets all of this, and each earlier one a sixth less.
    case .causalChain: 40
    // Wrong data was written by one of the few handlers that write the key, order or account.
    case .subjectWrite: 35
    // A handler that a crash interrupted or a week warns of, or a restart that lost the subject, is as likely to be the cause.
    case .annotation: 35
    // Many handlers carry the subject, and only one that ignores it can be wrong without writing it.
    case .subjectMention: 24
    // Elections and discarded entries are what a reader needs to follow the rest.
    case .turningPoint: 24
    // A wrong reply comes from the state that the node's previous change left.
    case .previousChange: 20
    // Divided by how often a behaviour occurs, as in spectrum-based fault localisation (Jones and Harrold, ASE 2005).
    case .rarity: 24
    // For each higher-ranked event with the same behaviour. A strong clue thus gets two or three examples, and a weak one a single one.
    case .repetition: -22

    // A coordinator's reply cannot be understood without what its peers told it.
    case .peerReply: 75
    // In a stuck run, a message that is answered elsewhere, but not here.
    case .unansweredMessage: 110
    }
  }
}
