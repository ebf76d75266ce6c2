@_exported import Byzantine
import Curriculum
@_exported import Week0
@_exported import Week1
@_exported import Week2
@_exported import Week3
@_exported import Week4
@_exported import WeekSupport

extension Week {
  /// Every week, in the order of the course.
  package static let all: [Week] = [.week0, .week1, .week2, .week3, .week4, .byzantine]
}

extension Suites {
  /// Every week's suite, in the order of the course.
  public static let all: [Suite] = Week.all.map(\.suite)
  /// The weeks that every course has.
  public static let core: [Suite] = all.filter { $0.kind == .core }
}
