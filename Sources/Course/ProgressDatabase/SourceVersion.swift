import Localization

/// One state of a unit's source files in the history.
package struct SourceVersion: Sendable, Equatable {
  /// A stage or a step that passed.
  package struct Pass: Sendable, Equatable {
    /// The stage's id.
    package let stage: String
    /// The last of its steps that passed; nil if the whole stage did.
    package let step: Int?

    /// Creates the pass of a stage, or of its first steps.
    package init(stage: String, step: Int? = nil) {
      self.stage = stage
      self.step = step
    }

    /// "1B" or "1B step 3"
    package var text: Text { step.map { "\(stage) step \($0)" } ?? Text(verbatim: stage) }
  }

  /// What `lab restore` and `lab diff` take. It is never used again.
  package let number: Int64
  /// The name of the unit or project.
  package let week: String
  /// When it was last stored.
  package let storedMilliseconds: Int
  /// False if only `lab restore` has stored it.
  package let wasTested: Bool
  /// What passed with it, the latest last.
  package let passes: [Pass]
}
