/// The source file whose name lists the stages whose code was provided: `Sources/Raft/provided_stages_1A_1B.swift`.
///
/// It is among the graded sources, so it is part of their digest and survives every way of submitting them.
package enum CatchUpMarker {
  /// Not "catch_up_", which a student may choose for code that brings a follower up to date.
  package static let prefix: String = "provided_stages_"

  /// The file's name without its extension.
  package static func name(for stages: [String]) -> String { prefix + stages.joined(separator: "_") }

  /// The stages that a marker names; none for any other file.
  package static func stages(ofPath path: String) -> [String] {
    guard let name = path.split(separator: "/").last, name.hasPrefix(prefix) else { return [] }
    return name.dropFirst(prefix.count).prefix { $0.isLetter || $0.isNumber || $0 == "_" }.split(
      separator: "_"
    ).map(String.init)
  }
}
