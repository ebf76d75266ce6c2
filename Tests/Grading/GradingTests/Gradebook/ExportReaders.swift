import Foundation

/// Readers of exports, written from what each system documents, or from its importer where it documents less.

/// RFC 4180, strictly.
func commaSeparatedRows(_ text: String) throws -> [[String]] {
  struct Malformed: Error {}
  var rows: [[String]] = []
  var row: [String] = []
  var cell = ""
  var scalars = Array(text.unicodeScalars)[...]
  while let next = scalars.first {
    if next == "\"" {
      guard cell.isEmpty else { throw Malformed() }
      scalars.removeFirst()
      while true {
        guard let scalar = scalars.popFirst() else { throw Malformed() }
        if scalar != "\"" {
          cell.unicodeScalars.append(scalar)
        } else if scalars.first == "\"" {
          cell.unicodeScalars.append("\"")
          scalars.removeFirst()
        } else {
          break
        }
      }
      guard let end = scalars.first, end == "," || end == "\r" else { throw Malformed() }
    }
    switch scalars.popFirst() {
    case ",":
      row.append(cell)
      cell = ""
    case "\r":
      guard scalars.popFirst() == "\n" else { throw Malformed() }
      rows.append(row + [cell])
      row = []
      cell = ""
    case "\n", nil: throw Malformed()
    case let scalar?: cell.unicodeScalars.append(scalar)
    }
  }
  guard row.isEmpty, cell.isEmpty, rows.allSatisfy({ $0.count == rows[0].count }) else { throw Malformed() }
  return rows
}

/// A course in Canvas that takes in a gradebook file by the rules of its importer.
struct CanvasCourse {
  struct InvalidHeaderRow: Error {}
  /// Canvas's own numbers of its students, by their SIS IDs.
  var students: [String: Int]
  /// Titles by number.
  var assignments: [Int: String]
  private(set) var pointsPossible: [String: Double] = [:]
  /// Grades by assignment and student; new assignments have their title alone.
  private(set) var grades: [String: [Int: String]] = [:]
  private(set) var unknown: [String] = []

  init(students: [String: Int], assignments: [Int: String]) {
    self.students = students
    self.assignments = assignments
  }

  mutating func importGradebook(_ text: String) throws {
    let rows = try commaSeparatedRows(text)
    let header = rows[0]
    guard header.count > 3, header[0].contains("Student"), header[1].contains("ID") else {
      throw InvalidHeaderRow()
    }
    // Name, ID and section, and two more if SIS IDs are there.
    var information = 3
    if header[2].contains("SIS User ID"), header[3].contains("SIS Login ID") { information += 2 }
    guard header[information - 1].contains("Section") else { throw InvalidHeaderRow() }
    let titles = header[information...].map { name -> String in
      if let match = name.wholeMatch(of: /(.*) \((\d+)\)/), let id = Int(match.2), let title = assignments[id]
      {
        return title
      }
      return name
    }
    for row in rows.dropFirst() {
      if row[0].contains("Points Possible") {
        for (title, points) in zip(titles, row[information...]) { pointsPossible[title] = Double(points) }
        continue
      }
      // A number under ID is one of Canvas's own; then the SIS ID, then the login.
      guard
        let student = students.values.first(where: { $0 == Int(row[1]) }) ?? students[row[2]]
          ?? students[row[3]]
      else {
        unknown.append(row[0])
        continue
      }
      for (title, grade) in zip(titles, row[information...]) { grades[title, default: [:]][student] = grade }
    }
  }
}

/// An assignment in Moodle that takes in a worksheet by the rules of its importer.
struct MoodleAssignment {
  struct InvalidGradeImport: Error {}
  let most: Double
  /// By the number of the participant.
  var grades: [Int: Double] = [:]

  mutating func upload(_ text: String) throws {
    let rows = try commaSeparatedRows(text)
    guard let id = rows[0].firstIndex(of: "Identifier"), let grade = rows[0].firstIndex(of: "Grade"),
      rows[0].contains("Last modified (grade)")
    else { throw InvalidGradeImport() }
    for row in rows.dropFirst() {
      guard let participant = Int(row[id].dropFirst("Participant ".count)), let value = Double(row[grade]),
        (0...most).contains(value)
      else { continue }
      grades[participant] = value
    }
  }
}
