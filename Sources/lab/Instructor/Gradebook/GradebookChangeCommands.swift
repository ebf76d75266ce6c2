import ArgumentParser
import Decisions
import Foundation
import Platform

struct GradebookAdjustCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "adjust", abstract: "Add or subtract points manually.",
    discussion: """
      Adjustments add up. To undo one, add its opposite: 3 undoes -3. The same points with the same reason \
      are added only once. For a grade that later submissions must not change, use set.
      """)

  @OptionGroup var arguments: DecisionArguments
  @Argument(help: "The points to add or subtract, such as 2, -3 or -0.5.") var points: String?
  @Flag(help: "Accept more points than the work can give.") var force: Bool = false
  @Flag(
    help: "Replace the adjustments that are held because course.yaml changed. With 0, only take them back.")
  var replace: Bool = false

  func run() throws {
    try arguments.decide([points].compactMap { $0 }) { decision, text in
      guard let hundredths = Decimals.hundredths(text), hundredths != 0 || replace else {
        throw UsageError("\"\(text)\" is not a valid number of points. Use a number such as 2, -3 or -0.5")
      }
      return try decision.adjust(by: hundredths, isForced: force, replacesHeld: replace)
    }
  }
}

struct GradebookSetCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "set", abstract: "Set a grade so that it stays.",
    discussion:
      "Submissions, regrades, lateness and adjustments do not change it until you run the command with --undo."
  )

  @OptionGroup var arguments: DecisionArguments
  @Argument(help: "The grade in points, such as 0 or 87.5.") var points: String?
  @Flag(help: "Compute the grade from the submissions again.") var undo: Bool = false
  @Flag(help: "Accept more points than the work can give.") var force: Bool = false

  func run() throws {
    try arguments.decide([points].compactMap { $0 }) { decision, text in
      if undo, text.isEmpty { return try decision.undo(isExcuse: false) }
      guard !undo, let hundredths = Decimals.hundredths(text), hundredths >= 0 else {
        throw UsageError("give either the points, such as 0 or 87.5, or --undo")
      }
      return try decision.set(to: hundredths, isForced: force)
    }
  }
}

struct GradebookExcuseCommand: ParsableCommand {
  static let configuration: CommandConfiguration = CommandConfiguration(
    commandName: "excuse", abstract: "Excuse a student from a topic or an assignment.",
    discussion: "The student's other work is scaled up to the full total."
  )

  @OptionGroup var arguments: DecisionArguments
  @Flag(help: "Count the work again.") var undo: Bool = false

  func run() throws {
    try arguments.decide([]) { decision, text in
      guard text.isEmpty else { throw UsageError("give either a topic or --assignment") }
      return try undo ? decision.undo(isExcuse: true) : decision.excuse()
    }
  }
}
