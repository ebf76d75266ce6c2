import Curriculum
import Foundation
import Platform

extension TopicRegistry {
  /// The suite that a word means: "week1", its number or its title; "week1/" as well, which a shell makes of it.
  package func suite(_ word: String) throws(UsageError) -> Suite {
    let wanted = word.lowercased().trimmingCharacters(in: ["/"])
    let suites = suites
    let found = suites.first { $0.week == wanted } ?? suites.first { $0.isCalled(wanted) }
    if let found { return found }
    if let problem = exerciseProblems[wanted] { throw UsageError(problem) }
    if let notice = hidingNotice(about: wanted) { throw UsageError(notice) }
    if let replacement = replacedExercises.first(where: { $0.installed == wanted }) {
      throw UsageError(
        "\(replacement.winner) replaces \(wanted) here, because both use the name \(replacement.sharedName)")
    }
    let weeks = suites.map { "\($0.week) (\($0.title))" }.joined(by: ", ")
    // An unknown number is equally close to every week.
    let candidates = wanted.wholeMatch(of: /week[0-9]/) == nil ? suites : []
    let near = NearestName.of(word, among: candidates.map(\.week) + candidates.map(\.title.english))
    let suggestion: Text = near.map { " Did you mean \($0)?" } ?? ""
    throw UsageError("there is no topic \"\(word)\".\(suggestion) There is: \(weeks)")
  }

  /// The week that has a stage of this name, such as 1A, or the stage of a scenario, such as 1A.elect.
  package func suite(withStage name: String) -> Suite? {
    let wanted = name.lowercased().prefix { $0 != "." }
    return suites.first { suite in suite.stages.contains { $0.id.lowercased() == wanted } }
  }
}
