import LabKit

/// The way to a part of a value, such as `locks[a4].owner`.
package struct FieldPath: Hashable, Sendable {
  /// One key per level.
  package private(set) var keys: [String] = []
  /// The shape of the value that has each key.
  private var shapes: [InspectedValue.Shape] = []

  /// The path of the whole value.
  package init() {}

  func appending(_ key: String, in parent: InspectedValue) -> FieldPath {
    var path = self
    path.keys.append(key)
    path.shapes.append(parent.shape)
    return path
  }

  /// As it is written in code.
  package var text: String { text(from: 0) }

  func text(from level: Int) -> String {
    keys.indices.dropFirst(level).map { index in
      switch shapes[index] {
      case .record: index == level ? keys[index] : "." + keys[index]
      case .set: "{\(keys[index])}"
      default: "[\(keys[index])]"
      }
    }.joined()
  }

  var parent: FieldPath {
    var path = self
    path.keys = keys.dropLast()
    path.shapes = shapes.dropLast()
    return path
  }

  /// The names of its fields, which are equal for all elements of a collection.
  package var fieldNames: [String] { zip(keys, shapes).filter { $1 == .record }.map(\.0) }
  /// The keys of the outermost collection, or all if it is in none.
  package var container: [String] { Array(keys.prefix(shapes.prefix { $0 == .record }.count)) }
  var isInCollection: Bool { shapes.contains { $0 != .record } }
  var isElement: Bool { shapes.last.map { $0 != .record } ?? false }
  var isSetMember: Bool { shapes.last == .set }
}

extension InspectedValue {
  /// The outermost parts that meet a condition, as changes that add them.
  package func parts(at path: FieldPath = FieldPath(), where isWanted: (FieldPath, InspectedValue) -> Bool)
    -> [ValueChange]
  {
    children.flatMap { child in
      let path = path.appending(child.key, in: self)
      return isWanted(path, child.value)
        ? [ValueChange(path: path, before: nil, after: child.value)]
        : child.value.parts(at: path, where: isWanted)
    }
  }
}
