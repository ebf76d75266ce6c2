import Curriculum

extension Suite {
  /// This unit in each language that has step patches and catch-up code of its own.
  package var patchedEditions: [Suite] { languages.filter { $0.base == nil }.map(written) }
}
