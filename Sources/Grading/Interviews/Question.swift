import Builds
import Checkers
import Languages
import Runner
import TerminalOutput

/// One question of an interview. The student's copy has only its title, its prompt and what it shows.
package struct Question {
  /// What a question asks.
  package enum Kind { case whichRule, nextStep, whereToLook, ownFailure, statedRule }

  /// The run that an answer comes from.
  package struct Basis {
    /// The scenario.
    package let scenario: Scenario
    /// Its seed, which has nothing to do with the seeds of grading.
    package let seed: UInt64
    /// The change to the student's code, if there is one.
    package var mutation: Mutation?
    /// The number of the event that is asked about.
    package var event: Int?
  }

  /// The width of code and of runs on a sheet.
  static let columns: Int = 110

  /// What it asks.
  package let kind: Kind
  /// The question itself.
  package let prompt: Text
  /// Code or a run.
  package let shown: [String]
  /// The answer, in paragraphs.
  package let answer: [Text]
  /// The code or the run that proves it.
  package let evidence: [String]
  /// Nil if the answer is not from a new run.
  package var basis: Basis?

  var title: Text {
    switch kind {
    case .whichRule: "A change to your code"
    case .nextStep: "The next step"
    case .whereToLook: "A failure with one line changed"
    case .ownFailure: "A failure of your code"
    case .statedRule: "A rule of this stage"
    }
  }

  /// What earns two points, and what earns one.
  var rubric: (full: Text, half: Text) {
    switch kind {
    case .whichRule:
      (
        "Says in their own words what goes wrong, and gives the events that lead to it. Another rule counts if the events are convincing.",
        "Says what the changed line is for, but not how a rule breaks without it."
      )
    case .nextStep:
      (
        "Gets the messages or the reply right, and what is written to the disk. Random values and field names do not count.",
        "Gets only one of the two right."
      )
    case .whereToLook:
      (
        "Names the function or what it does, and points to a line of the run as the reason.",
        "Explains what went wrong in the run, but not where in the code."
      )
    case .ownFailure:
      (
        "Explains the message in their own words, and proposes a specific check or fix.",
        "Explains the message, but has no plan."
      )
    case .statedRule:
      ("Explains the rule, and how their design keeps it.", "Explains only the rule.")
    }
  }

  /// Asks about a requirement of the handout, if the code gives too little to ask about.
  init(about requirement: Requirement) {
    self.init(
      kind: .statedRule,
      prompt:
        "The handout has a requirement called \"\(requirement.title)\". What does it mean, and which part of your code has to keep it?",
      shown: [], answer: [requirement.sentence] + [requirement.advice].compactMap(\.self), evidence: [])
  }

  init(kind: Kind, prompt: Text, shown: [String], answer: [Text], evidence: [String], basis: Basis? = nil) {
    (self.kind, self.prompt, self.answer, self.basis) = (kind, prompt, answer, basis)
    func fitted(_ lines: [String]) -> [String] {
      lines.flatMap {
        $0.isEmpty
          ? [""]
          : StoryLine.wrapped(Text(verbatim: $0), columns: Self.columns, indent: "         ", atMost: 6).map(
            \.text)
      }
    }
    (self.shown, self.evidence) = (fitted(shown), fitted(evidence))
  }
}
