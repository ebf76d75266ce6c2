import Foundation
import GRDB

extension Gradebook {
  /// The newest entry of a student.
  struct StudentEntry {
    let student: Student
    let isEnrolled: Bool
    let isRemoved: Bool
  }

  /// Adds students and updates those who are known. Only what is new or different is written and logged.
  ///
  /// Students who are not listed stay in the class, and those who were removed stay removed.
  public func enrol(_ students: [Student]) throws {
    func changed(in database: Database) throws -> [(student: Student, before: StudentEntry?)] {
      let known = Dictionary(try entries(in: database).map { ($0.student.id, $0) }) { $1 }
      return students.map { ($0, known[$0.id]) }.filter { student, before in
        before?.isRemoved != true && (before?.student != student || before?.isEnrolled != true)
      }
    }
    guard try !read(changed).isEmpty else { return }
    try write { database in
      for (student, before) in try changed(in: database) { try enrol(student, before: before, in: database) }
    }
  }

  /// Takes a student out of the class and its exports, or back in. The student's records stay.
  public func setRemoved(_ isRemoved: Bool, student: Student, reason: String) throws {
    try write { database in
      let change = try log(
        isRemoved ? .removed : .enrolled, student: student.id,
        isRemoved ? "removed from the class" : "back in the class", reason: reason, in: database)
      try insert(student, isEnrolled: !isRemoved, isRemoved: isRemoved, change, in: database)
    }
  }

  private func enrol(_ student: Student, before: StudentEntry?, in database: Database) throws {
    var words = student.details
    if let before, before.isEnrolled { words += "; before: \(before.student.details)" }
    let change = try log(.enrolled, student: student.id, words, in: database)
    try insert(student, isEnrolled: true, isRemoved: false, change, in: database)
  }

  func insert(_ student: Student, isEnrolled: Bool, isRemoved: Bool, _ change: Int64, in database: Database)
    throws
  {
    try database.execute(
      sql: """
        INSERT INTO studentEntry (change, student, name, email, section, otherIDs, team, isEnrolled, isRemoved)
        VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?)
        """,
      arguments: [
        change, student.id, student.name, student.email, student.section, Self.json(student.otherIDs),
        student.team, isEnrolled, isRemoved,
      ])
  }

  /// Somebody who handed in and is on no roster is known by the name of the submission.
  func enrolIfUnknown(_ student: String, in database: Database) throws {
    let sql = "SELECT EXISTS (SELECT 1 FROM studentEntry WHERE student = ?)"
    guard try Bool.fetchOne(database, sql: sql, arguments: [student]) != true else { return }
    try enrol(Student(id: student), before: nil, in: database)
  }

  /// The class, by identifier; those who have left are not in it.
  public func students() throws -> [Student] { try read(entries).filter(\.isEnrolled).map(\.student) }

  /// The students who were removed by a command, by identifier.
  public func removedStudents() throws -> [Student] { try read(entries).filter(\.isRemoved).map(\.student) }

  /// The ids of the students with a submission, a mark or another change of points from before a time.
  public func students(withWorkBefore milliseconds: Int) throws -> Set<String> {
    try read { database in
      let ids = try IDHistory(in: database)
      let rows = try Row.fetchAll(
        database,
        sql: """
          SELECT student, MAX(id) AS change FROM change WHERE action IN ('overridden', 'adjusted') AND milliseconds < :time
          GROUP BY student
          UNION SELECT student, :now FROM correctedSubmission WHERE receivedMilliseconds < :time
          """, arguments: ["time": milliseconds, "now": Int64.max])
      return Set(rows.map(ids.student))
    }
  }

  private func entries(in database: Database) throws -> [StudentEntry] {
    try Row.fetchAll(database, sql: "SELECT * FROM student ORDER BY id").map { row in
      let student = Student(
        id: row["id"], name: row["name"], email: row["email"], section: row["section"],
        otherIDs: try decoded([Student.IDKind: String].self, row["otherIDs"]), team: row["team"])
      return StudentEntry(student: student, isEnrolled: row["isEnrolled"], isRemoved: row["isRemoved"])
    }
  }

  static func json(_ value: some Encodable) throws -> String {
    String(decoding: try JSONEncoder.sorted.encode(value), as: UTF8.self)
  }
}

extension Student {
  /// Everything but the id, on one line.
  public var details: String {
    let ids = IDKind.allCases.compactMap { kind in otherIDs[kind].map { "\(kind) \($0)" } }
    return ([name, email, section, team.isEmpty ? "" : "team \(team)"] + ids).filter { !$0.isEmpty }
      .joined(separator: ", ")
  }
}
