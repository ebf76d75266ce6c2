import CourseFolder
import Foundation

/// A student's extensions, as the workshop's server last sent them.
package enum OwnDueDates {
  /// The file in the folder that holds what the server has sent.
  package static let fileName: String = "due-dates.json"

  /// The due dates that differ from the class's, in milliseconds since 1970, by assignment.
  package static func milliseconds(in course: Course) -> [String: Int] {
    let file = course.workshopFolder.appendingPathComponent(fileName)
    return (try? JSONDecoder().decode([String: Int].self, from: Data(contentsOf: file))) ?? [:]
  }
}
