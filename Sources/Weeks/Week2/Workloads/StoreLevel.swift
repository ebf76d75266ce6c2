/// What a scenario's random phases and audit may require of a store. A scenario that the handout lets students pass early has a lower level
/// than its stage.
enum StoreLevel {
  case quorums, readRepair, antiEntropy, hintedHandoff
  /// Quorums and membership changes. Siblings and hints are checked only if the store has them.
  case membership
}
