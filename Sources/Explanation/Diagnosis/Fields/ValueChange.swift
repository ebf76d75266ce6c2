import LabKit

/// A part of a node's fields or disk, before and after a handler.
package struct ValueChange: Hashable, Sendable {
  /// Which part it is.
  package let path: FieldPath
  /// Nil if the part is new.
  package let before: InspectedValue?
  /// Nil if the part is removed.
  package let after: InspectedValue?

  var values: [InspectedValue] { [before, after].compactMap(\.self) }
}

extension InspectedValue {
  /// The differences that screens show between this value and a later one.
  package func changes(to new: InspectedValue) -> [ValueChange] {
    edits(to: new).map { edit in
      var path = FieldPath()
      var old: InspectedValue? = self
      for key in edit.keys {
        path = path.appending(key, in: old ?? .empty)
        old = old?[key]
      }
      return ValueChange(path: path, before: old, after: edit.value)
    }
  }

  /// Makes those changes.
  package mutating func apply(_ changes: [ValueChange]) {
    for change in changes { apply(Edit(change.path.keys, change.after)) }
  }
}
