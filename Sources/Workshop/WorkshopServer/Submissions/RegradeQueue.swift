import Decisions
import GradePolicy
import GradebookDatabase
import Settings
import Synchronization

/// The stored submissions whose results are outdated, however they arrived. It is computed from the gradebook, so a restart loses nothing.
final class RegradeQueue: Sendable {
  struct Job: Sendable, Hashable {
    let assignment: String
    let work: ClassRecords.Work
    /// The identities of the results to replace, and the version that replaces them.
    fileprivate let replacement: [String?]
  }

  let schedule = RetrySchedule<Job>()
  /// A job is done only once. If `lab` was upgraded under a running server, even its new result looks outdated here.
  private let jobs: Mutex<(waiting: [Job], done: Set<Job>)> = Mutex(([], []))

  var waiting: [Job] { jobs.withLock { $0.waiting } }

  /// Replaces the jobs with those that the records call for.
  func update(from records: ClassRecords, in open: OpenGradebook) {
    let unlisted = open.suites.filter { suite in !open.schedule.course.contains { $0.week == suite.week } }
    let versions = open.checks.versions
    var found: [Job] = []
    for item in open.schedule.assignments + unlisted.map(open.item(for:)) {
      for part in item.parts {
        found += records.outdatedSubmissions(for: part, includingReleased: false).map { submission in
          Job(
            assignment: item.name, work: ClassRecords.Work(week: part.week, digest: submission.digest),
            replacement: part.stages.map { records.result(in: $0, of: submission)?.identity } + [
              versions[part.week]?.stored
            ])
        }
      }
    }
    jobs.withLock { jobs in
      var seen = jobs.done.intersection(found)
      jobs.done = seen
      jobs.waiting = found.filter { seen.insert($0).inserted }
    }
  }

  func finish(_ job: Job) {
    jobs.withLock { jobs in
      jobs.done.insert(job)
      jobs.waiting.removeAll { $0 == job }
    }
  }
}
