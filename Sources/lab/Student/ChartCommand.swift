import ArgumentParser
import Charts
import Curriculum
import Platform
import StudentCommands
import TerminalOutput
import Weeks

struct ChartCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "chart", abstract: "Chart your code's measurements beside alternatives.",
    discussion: """
      A chart is not a test: it gives no points, and nothing is recorded. It appears on the terminal, and as a page in \
      .lab/charts.
      """)

  @Argument(help: "A stage that has a chart, such as 2B. Without one, the charts are listed.") var stage:
    String?
  @Option(help: "Another hash function, or other choices: a hexadecimal number.") var seed = "1"

  func run() throws {
    // The list of charts needs no course folder, but uses its language.
    Lab.context.useCourseLanguage()
    guard let typed = stage else { return Self.list() }
    let (week, stage, plan) = try Self.chart(typed)
    guard let seed = try Lab.parse(seed: seed) else { return }
    let course = try Lab.context.openCourse()
    let suite = try Lab.context.suite(in: course, named: week.week)
    Interrupt.catchAll()
    let failure = try ChartRun.show(plan, of: stage, suite, in: course, seed: seed)
    if let failure { throw ExitCodes.code(for: failure) }
  }

  // MARK: The charts there are

  private static let all = Suites.all.flatMap { suite in
    suite.stages.compactMap { stage in stage.chart.map { (suite: suite, stage: stage, plan: $0) } }
  }

  private static func list() {
    for (_, stage, plan) in all {
      Screen.say(
        Text(verbatim: "lab chart \(Screen.pad(verbatim: stage.id, 3)) ") + "\(stage.title): \(plan.summary)")
    }
  }

  private static func chart(_ name: String) throws -> (Suite, Stage, ChartPlan) {
    if let found = all.first(where: { $0.stage.id.lowercased() == name.lowercased() }) { return found }
    let known = all.map { "\($0.stage.id) (\($0.plan.summary))" }.joined(by: ", ")
    throw UsageError("there is no chart \"\(name)\". There is: \(known)")
  }
}
