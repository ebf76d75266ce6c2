import Grader
import Intake
import TerminalOutput

extension GradingQueue {
  /// Grades a submission with an outdated result again, and returns whether there was one.
  func regradeNext(on processor: Int) throws -> Bool {
    guard !classroom.warnings.has(.settings) else { return false }
    let state = classroom.state
    let queue = classroom.regrades
    return try queue.schedule.work(onFirstOf: queue.waiting, id: \.self, under: state.version) { job in
      var succeeded = false
      classroom.warnings.attempt(.regrade(job.work.digest), "The result stays outdated, and is tried again.")
      {
        guard let item = state.open.work(named: job.assignment),
          let terms = checkedTerms(of: item, state)?.first(where: { $0.suite.week == job.work.week })
        else { return }
        try run(for: item, state).grade(upload: job.work.digest, terms: terms, processor: processor)
        queue.finish(job)
        succeeded = true
        Screen.note("\(item.name), digest \(job.work.digest.prefix(12)): replaced an outdated result")
      }
      return succeeded
    }
  }
}
