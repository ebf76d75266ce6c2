import ArgumentParser
import Foundation
import Platform
import Settings
import TerminalOutput
import Weeks

/// The options of `lab gradebook` that print a `course.yaml`.
struct SettingsOptions: ParsableArguments {
  @Flag(help: "Print an example course.yaml that explains every key.") var settings: Bool = false
  @Option(
    help:
      "With --settings: print a complete course of this many weeks, a two-day workshop, one day, or four evenings."
  )
  var calendar: CourseCalendar?
  @Option(help: ArgumentHelp("With --calendar: the day of the first class.", valueName: "date")) var start:
    String?
  @Option(
    help: ArgumentHelp(
      "With --calendar: the course's time zone. By default, this machine's.", valueName: "zone"))
  var timeZone: String?

  /// The file's text; nil if none of the options is set.
  func text() throws -> String? {
    guard calendar != nil || start != nil || timeZone != nil else {
      return settings ? CourseSettings.example : nil
    }
    guard settings, let calendar, let start else {
      throw UsageError(
        "a calendar needs these three options: lab gradebook --settings --calendar 14 --start 2027-03-02")
    }
    var zone = TimeZone.current
    if let timeZone {
      do { zone = try TypedTimeZone.parse(timeZone) } catch {
        throw UsageError("--time-zone: \"\(timeZone)\" \(error)")
      }
    }
    let day: Date
    do { day = try TypedDate.parse(start, in: zone) } catch {
      throw UsageError("--start: \"\(start)\" \(error)")
    }
    if timeZone == nil {
      Screen.note(
        "The deadlines are in this machine's time zone, \(zone.identifier). For another one, add --time-zone."
      )
    }
    return calendar.settings(startingOn: day, in: zone)
  }
}

extension CourseCalendar: ExpressibleByArgument {
  /// The names that help lists.
  public static var allValueStrings: [String] { all.map(\.name) }

  /// Finds a calendar by its name.
  public init?(argument: String) {
    guard let calendar = Self.all.first(where: { $0.name == argument.lowercased() }) else { return nil }
    self = calendar
  }
}
