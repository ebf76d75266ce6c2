/// An exercise, a stage or a scenario got another name, or was removed from the course.
package struct Renaming: Sendable, Equatable {
  /// What has the name.
  package enum Kind: String, Sendable, CaseIterable {
    case exercise, stage, scenario
  }

  /// What was renamed.
  package let kind: Kind
  /// The name before.
  package let old: String
  /// The name afterwards; nil if it was removed.
  package let new: String?

  /// Creates a renaming that is not recorded yet.
  package init(_ kind: Kind, from old: String, to new: String?) {
    self.kind = kind
    self.old = old
    self.new = new
  }

  /// Follows it in the name of an exercise or a stage, in a scenario's id, or in an assignment's name such as `locks-LA`.
  func applied(to name: String) -> String {
    guard let new else { return name }
    if name == old { return new }
    switch kind {
    case .stage where name.hasPrefix(old + "."): return new + name.dropFirst(old.count)
    case .stage where name.hasSuffix("-" + old): return name.dropLast(old.count) + new
    case .exercise where name.wholeMatch(of: /(.+)-[0-9]*[A-Z][A-Z0-9]*/)?.1 == old[...]:
      return new + name.dropFirst(old.count)
    default: return name
    }
  }
}

extension [Renaming] {
  /// Today's name for one that a student's file or a receipt has, given the renamings in order.
  package func currentName(of name: String) -> String { reduce(name) { $1.applied(to: $0) } }
}
