import Curriculum
import Foundation
import Localization
import Settings
import TerminalOutput

/// What `lab` alone shows: the course, the student's place, the next deadline and the next command.
package struct Overview {
  private let settings: StudentSettings
  private let now: Date

  /// Creates the overview of a course.
  package init(_ settings: StudentSettings, now: Date = Date()) {
    self.settings = settings
    self.now = now
  }

  /// The screen where nothing has been started.
  package func beginning(isInCourseFolder: Bool) -> [Text] {
    let unit = settings.firstUnit
    let invitation: Text =
      isInCourseFolder
      ? "To begin, type: lab start \(unit)" : "To begin, type in an empty folder: lab start \(unit)"
    let choice: [Text] =
      settings.hasLanguageChoice ? ["For Python, add --python. For Korean, add --language ko."] : []
    return heading + deadline + ["", invitation] + choice + [
      "", "The manual: lab read manual", "All commands: lab --help",
    ]
  }

  /// The screen of a student who works in a week.
  package func lines(for agenda: Agenda, in suite: Suite) -> [Text] {
    let next = agenda.place(in: suite.week)
    let listed = settings.units.first { $0.week == suite.week } ?? suite
    let done = listed.stages.count { agenda.doneStages.contains($0.id) }
    let place: Text =
      "You are in \(suite.week), \(suite.title). Stages done: \(done) of \(listed.stages.count)."
    return heading + [place] + deadline + ["", next?.invitation ?? agenda.conclusion(in: suite.week), ""]
      + ["Points and due dates: lab status", "All commands: lab --help"]
  }

  /// The screen of a student who works in a project.
  package func lines(inProject name: String) -> [Text] {
    heading + ["You are in your project \(name)."] + deadline
      + ["", "To test it, type: lab test \(name)", "", "All commands: lab --help"]
  }

  private var heading: [Text] {
    let title: Text =
      settings.exists ? Text(verbatim: settings.schedule.name) : "A workshop in building distributed systems"
    return [Screen.paint(title, .bold)]
  }

  private var deadline: [Text] {
    let dated = settings.schedule.assignmentsWithPoints.compactMap { item in
      item.rules.due.map { (name: item.name, due: $0) }
    }
    guard let next = dated.first(where: { $0.due > now }) else {
      return dated.isEmpty ? [] : ["All of the course's deadlines have passed."]
    }
    let zone = settings.settings.timeZone
    let date = TimeWords.text(next.due, in: zone)
    let remaining = TimeWords.duration(seconds: Int(next.due.timeIntervalSince(now)))
    return ["Next deadline: \(next.name), \(date) (\(zone.identifier)), in \(remaining)."]
  }
}
