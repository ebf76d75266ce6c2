import Checkers

extension [Requirement] {
  /// Those that a record's `requirementID` names.
  package func cited(by requirementID: String?) -> [Requirement] {
    let ids = requirementID?.split(separator: " ") ?? []
    return filter { ids.contains($0.id[...]) }
  }
}
