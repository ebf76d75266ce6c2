import Builds
import CourseFolder
import Curriculum
import Localization

extension CommandContext {
  /// What `lab` without a subcommand says.
  package func overview() throws -> [Text] {
    let here: Course
    do { here = try openCourse() } catch CourseError.notACourse {
      let forInstructors: [Text] =
        SolutionCourse.isAvailable ? ["For instructors: lab read instructor-guide"] : []
      return Overview(studentSettings).beginning(isInCourseFolder: false) + forInstructors
    }
    let course = Hunt.of(here)?.owner ?? here
    let overview = Overview(StudentSettings.orDefaults(in: course, suites: suites))
    if let project = try? project(in: course, named: nil) { return overview.lines(inProject: project.week) }
    guard !startedSuites(in: course).isEmpty else { return overview.beginning(isInCourseFolder: true) }
    let agenda = try agenda(of: course)
    return overview.lines(for: agenda, in: try suite(in: course, named: nil, following: agenda))
  }
}
