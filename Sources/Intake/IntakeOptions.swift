import Foundation
import Grades
import Runner

/// What the instructor says about the files of one `lab grade`.
public struct IntakeOptions: Sendable {
  /// The course's settings.
  public var settings: CourseSettings
  /// The course's weeks, to recognize a submission for the wrong one.
  public var course: [Suite]
  /// When the files were handed in, where nothing more exact is known.
  public var received: Date?
  /// When each student handed in.
  public var times: SubmissionTimes?
  /// Whether modification times are submission times, even if they look like those of a download.
  public var trustsFileTimes = false

  /// Creates options that say nothing about times.
  public init(settings: CourseSettings = CourseSettings(), course: [Suite] = []) {
    self.settings = settings
    self.course = course
  }
}
