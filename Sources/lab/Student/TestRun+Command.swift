import CourseFolder
import Curriculum
import Exercises
import Settings
import StudentCommands
import WorkshopClient

extension TestRun {
  /// A run that follows the course's settings, and reports to the workshop.
  init(of suite: Suite, in course: Course, following agenda: Agenda?) throws {
    try Lab.context.prepareToRun(suite, in: course)
    self.init(course: course, suite: suite)
    self.agenda = agenda
    let here = try Lab.context.project(in: course, named: nil) ?? Lab.context.currentWeek(in: course)
    isImplied = here.map { $0.week == suite.week } ?? true
    didFinish = { Membership(of: course)?.reportInBackground() }
    notices = ReplyWatcher(in: course).currentNotices
    guard suite.kind != .project else { return }
    if suite.exercise != nil, let membership = Membership(of: course) {
      // The report after a run would bring the warning one run too late.
      try? membership.synchronize(suites: Lab.topics.suites, timeoutSeconds: 1)
      outdatedCopyWarnings = { membership.exerciseWarnings(among: [suite], about: suite.week) }
    }
    let settings = StudentSettings.orDefaults(in: course, suites: Lab.topics.suites).settings
    let check = VersionCheck(suite, in: course, graderVersions: settings.graderVersions)
    if check.isStated { versionCheck = check }
  }
}
