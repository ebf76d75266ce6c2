import Curriculum
import Decisions
import GradebookDatabase
import Intake
import Languages
import Settings
import Submissions
import TerminalOutput

extension GradingRun {
  /// Prepares a bench for each language in use, and then runs a worker process per job.
  ///
  /// If a language does not work on this machine, its jobs end as errors in lab, and the others still run.
  func runWorkers(
    _ jobs: [(name: String, digest: String)], of suite: Suite, title: Text, _ progress: ProgressLine,
    timeout: @escaping (any ProgrammingLanguage) -> Duration,
    arguments: @escaping (_ name: String) -> [String],
    ended: (_ name: String, _ error: String?) throws -> Void
  ) throws {
    var languages: [String: any ProgrammingLanguage] = [:]
    for job in jobs {
      languages[job.name] = ProgrammingLanguages.of(sources: try open.gradebook.paths(of: job.digest))
    }
    var names = jobs.map(\.name)
    for language in ProgrammingLanguages.distinct(Array(languages.values)) {
      if let promised = open.settings.settings.graderVersions[language.id],
        let own = try? language.tools().release, own < promised
      {
        Screen.warn(
          "\(SettingsFile.name) promises students \(language.name) \(promised.description), but this machine grades with \(own.description). "
            + "Code that does not build or start is held. Install it, and run lab grade \(language.toolsSelection)."
        )
      }
      progress.begin("building the course's shared files (only once)")
      do {
        try GradingBench.shared(for: suite.written(in: language), isSandboxed: options.isSandboxed).prepare()
      } catch {
        progress.erase()
        Screen.complain(Text(describing: error))
        for name in names where languages[name]?.id == language.id {
          try ended(name, "this machine cannot run submissions in \(language.name)")
        }
        names.removeAll { languages[$0]?.id == language.id }
      }
    }
    guard !names.isEmpty else { return }
    let grader = ClassGrader(
      jobs: workers(for: names.count), patience: { timeout(languages[$0] ?? suite.language) },
      arguments: arguments)
    onInterrupt(progress, say: "interrupted; run the same command again to continue")
    var count = 0
    progress.begin(title, total: names.count)
    try grader.run(names) { name, error in
      count += 1
      try ended(name, error)
      if count < names.count { progress.begin(title, total: names.count) }
      progress.advance(to: count)
    }
  }
}
