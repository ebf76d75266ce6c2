import Builds
import Charts
import CourseFolder
import Curriculum
import Foundation
import Languages
import Platform
import Runner
import Stories
import TerminalOutput

/// Draws a stage's chart from the student's code.
package enum ChartRun {
  /// Shows the chart and saves its page. Returns the outcome that prevented it, if any.
  package static func show(
    _ plan: ChartPlan, of stage: Stage, _ suite: Suite, in course: Course, seed: UInt64
  ) throws -> Outcome? {
    switch try draw(plan, suite, course, seed: seed) {
    case .made(let chart):
      Screen.say(ChartScreen.lines(chart, columns: Screen.columns()))
      Screen.say("\nsee:    \(try keep(chart, stage, in: course)), in a browser")
      return nil
    case .prevented(let outcome, let message):
      var story = FailureStory(scenario: "\(stage.id).chart", outcome: outcome, message: message)
      story.sources = course.sourceLocator(of: suite)
      let columns = Screen.storyColumns()
      Screen.say(story.lines(columns: columns))
      Screen.say("\nNext: the chart needs working code. Type: lab test \(stage.id)")
      return outcome
    }
  }

  private static func draw(
    _ plan: ChartPlan, _ suite: Suite, _ course: Course, seed: UInt64
  ) throws -> Observation<Chart> {
    for line in try course.bringUpToDate() { Screen.note(line) }
    let progress = ProgressLine()
    defer { progress.erase() }
    Interrupt.beforeEnding { progress.erase() }
    progress.begin("building \(suite.week)")
    let runner = try WeekBuild(suite, in: course).runner(seed: seed) {
      Screen.note("waiting for another build in this course folder")
    }
    progress.begin("drawing")
    let chart = plan.make(runner)
    Interrupt.stopHereIfPending()
    return chart
  }

  /// Writes the page. Returns its address, or its path as seen from the current folder.
  private static func keep(_ chart: Chart, _ stage: Stage, in course: Course) throws -> String {
    let folder = course.hidden.appendingPathComponent("charts")
    let name = "\(stage.id).html"
    do {
      try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
      try ChartPage.html(chart).write(
        to: folder.appendingPathComponent(name), atomically: true, encoding: .utf8)
    } catch {
      throw LabError(translatable: "cannot write .lab/charts/\(name): \(error.localizedDescription)")
    }
    return BrowserAddress.current.of(path: course.displayPath(".lab/charts/\(name)"))
  }
}
