import Checkers

extension [Requirement] {
  /// Those that a record's `requirementID` names.
  package func cited(by requirementID: String?) -> [Requirement] {
    // A project's ids are the names of its checks, which may contain spaces.
    if let exact = first(where: { $0.id == requirementID }) { return [exact] }
    let ids = requirementID?.split(separator: " ") ?? []
    return filter { ids.contains($0.id[...]) }
  }
}
