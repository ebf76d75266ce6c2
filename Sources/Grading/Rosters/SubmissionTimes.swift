import Foundation
import GradebookDatabase
import Platform
import Settings

/// When each student handed in, from Moodle's grading worksheet or any table with students and times.
public struct SubmissionTimes: Sendable {
  private let rows: [(student: Student, time: Date?)]
  private let name: String
  /// Moodle's worksheet or another table.
  package let source: TimeSource
  /// Whether every time names its own zone.
  package let namesZones: Bool

  /// Reads a table.
  ///
  /// - Parameters:
  ///   - file: What the file holds.
  ///   - name: What the file is called in messages.
  ///   - timeZone: The zone of times that name none.
  public init(_ file: Data, name: String, timeZone: TimeZone) throws(Roster.Trouble) {
    self.name = name
    do throws(Table.Problem) {
      let table = try StudentTable(file)
      guard table.timeHeader != nil else {
        throw Table.Problem(
          line: nil,
          reason:
            "there is no column with submission times. Name it \"submitted\", \"제출 시각\" or \"Last "
            + "modified (submission)\"")
      }
      source = table.isMoodleWorksheet ? .moodle : .table
      namesZones = table.entries.allSatisfy { $0.time.isEmpty || TypedDate.namesZone($0.time) }
      rows = try table.entries.map { (entry) throws(Table.Problem) in
        (entry.student, entry.time.isEmpty ? nil : try Self.time(of: entry, epoch: table.epoch, in: timeZone))
      }
    } catch { throw Roster.Trouble(error, in: name) }
  }

  private static func time(of entry: StudentTable.Entry, epoch: WorkbookEpoch, in timeZone: TimeZone)
    throws(Table.Problem) -> Date
  {
    // A spreadsheet shows a date that has lost its format as a number of days, and a time as a fraction of one.
    let numbers = entry.time.split(separator: " ").map { Double($0) ?? .nan }
    let days = numbers.reduce(0, +)
    let isSerial = numbers.count <= 2 && (35_000...73_050).contains(days)
    let text = isSerial ? epoch.text(ofDays: days, showsTime: numbers.count == 2) : entry.time
    do { return try TypedDate.parse(text, in: timeZone) } catch {
      throw Table.Problem(line: entry.line, reason: "\"\(text.prefix(100))\" \(error)")
    }
  }

  /// What the table says about a class.
  package struct Matched {
    /// The latest time of each student, by id.
    package var times: [String: Date] = [:]
    /// Moodle's participant numbers by student id. They differ between assignments.
    package var participants: [String: String] = [:]
    /// The names that Moodle shows, by participant number.
    package var participantNames: [String: String] = [:]
    package var remarks: [String] = []
  }

  package func matched(with directory: StudentDirectory) -> Matched {
    var matched = Matched()
    var strangers: [String] = []
    for (row, student) in zip(rows, directory.students(describedBy: rows.map(\.student))) {
      guard let student else {
        if row.time != nil {
          strangers.append(row.student.id.isEmpty ? row.student.details : row.student.label)
        }
        continue
      }
      matched.participants[student.id] = row.student.otherIDs[.moodle]
      if let number = row.student.otherIDs[.moodle] { matched.participantNames[number] = row.student.name }
      if let time = row.time { matched.times[student.id] = max(time, matched.times[student.id] ?? time) }
    }
    if !strangers.isEmpty {
      matched.remarks = [
        "\(name): rows that match no student, or several, are ignored: \(strangers.abbreviated())"
      ]
    }
    return matched
  }
}
