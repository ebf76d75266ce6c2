import Foundation
import Platform

/// What students receive: LabKit and the weeks' starters, as files beside the executable.
public enum CourseFiles {
  /// The folder that holds `LabKit`, and the weeks' starters.
  public static func folder() throws(CourseFilesMissing) -> URL {
    let override = ProcessInfo.processInfo.environment["LAB_COURSE_FILES"].map { URL(fileURLWithPath: $0) }
    let places = [override].compactMap(\.self) + ownPlaces
    guard let found = places.first(where: hasLabKit) else {
      throw CourseFilesMissing(places: places.map(\.path))
    }
    return found
  }

  /// The files that were built or installed with this program, whatever `LAB_COURSE_FILES` says.
  public static var own: URL? { ownPlaces.first(where: hasLabKit) }

  /// In a build folder, under the name that SwiftPM's or Swift Build's build gives them; or installed.
  private static let ownPlaces: [URL] = {
    let beside = CurrentProcess.executable.deletingLastPathComponent()
    return ["resources", "bundle"].map { beside.appendingPathComponent("distributed-lab_CourseFiles.\($0)") }
      + [InstallLayout.current.courseFiles]
  }()

  private static func hasLabKit(_ place: URL) -> Bool {
    FileManager.default.fileExists(atPath: place.appendingPathComponent("LabKit/Package.swift").path)
  }

  /// The name of the course's first graded week, for the commands that messages suggest.
  public static var firstWeek: String { earliestWeek(matching: /week[1-9]/) }

  /// The name of the week that every student begins with.
  public static var introduction: String { earliestWeek(matching: /week[0-9]/) }

  private static func earliestWeek(matching pattern: Regex<Substring>) -> String {
    let names = (try? FileManager.default.contentsOfDirectory(atPath: folder().path)) ?? []
    return names.filter { $0.starts(with: pattern) }.min().map { String($0.prefix { $0 != "-" }) } ?? "WEEK"
  }
}

/// The course's files are not where an installed `lab` has them.
public struct CourseFilesMissing: Error, CustomStringConvertible {
  public let places: [String]

  public var description: String {
    """
    the course's files are missing; looked in \(places.joined(separator: ", ")). \
    Install lab again, or set LAB_COURSE_FILES to the folder that holds LabKit.
    """
  }
}
