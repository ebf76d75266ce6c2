import CourseFolder
import Curriculum
import Settings
import StudentCommands
import WorkshopClient

extension TestRun {
  /// A run that follows the course's settings, and reports to the workshop.
  init(of suite: Suite, in course: Course, following agenda: Agenda?) {
    self.init(course: course, suite: suite)
    self.agenda = agenda
    didFinish = { Membership(of: course)?.reportInBackground() }
    notices = ReplyWatcher(in: course).currentNotices
    guard suite.kind != .project else { return }
    let settings = StudentSettings.orDefaults(in: course, suites: Lab.suites).settings
    let check = VersionCheck(suite, in: course, graderVersions: settings.graderVersions)
    if check.isStated { versionCheck = check }
  }
}
