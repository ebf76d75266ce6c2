import Foundation
import GradebookDatabase
import Platform
import Submissions

/// A class or a part of one, from a table as a spreadsheet, a registrar, Canvas, Moodle or GitHub Classroom saves it.
public struct Roster: Sendable, Equatable {
  /// In the order of the table.
  public let students: [Student]
  /// What the instructor should know about how the table was read, such as the columns that were ignored.
  public private(set) var remarks: [String] = []
  /// Whether it is a Moodle worksheet that also has the submission times.
  public private(set) var hasTimes = false
  private var name = "the roster"
  /// Whether it has a team column, so that an empty cell there means "no team".
  package private(set) var hasTeams: Bool = false

  /// Why a roster cannot be used. Says where, and what to do.
  public struct Trouble: Error, Sendable, Equatable, CustomStringConvertible {
    public let description: String

    init(_ problem: Table.Problem, in file: String) {
      description = "\(file)\(problem.line.map { ":\($0)" } ?? ""): \(problem.reason)"
    }
  }

  public init(students: [Student]) { self.students = students }

  /// Reads the file at `path`, up to the size limit for tables.
  public static func contents(ofFile path: String) throws(Trouble) -> Data {
    do { return try InputData.contents(ofFile: path) } catch { throw Trouble(error, in: path) }
  }

  /// - Parameters:
  ///   - file: What the file holds.
  ///   - name: What the file is called in messages.
  public init(_ file: Data, name: String) throws(Trouble) {
    self.name = name
    do {
      let table = try StudentTable(file)
      students = try Self.students(in: table)
      hasTimes = table.isMoodleWorksheet && table.timeHeader != nil
      hasTeams = table.hasTeams
      remarks = table.remarks
      let notTeams = Set(table.entries.map(\.student.team).filter { !$0.isEmpty && TeamName.mayMeanNone($0) })
      if !notTeams.isEmpty {
        remarks.append(
          "read as \"no team\": \(notTeams.sorted().abbreviated()). If one is a team's name, write \"Team\" before it"
        )
      }
      let ignored = table.ignoredHeaders + (hasTimes ? [] : [table.timeHeader].compactMap { $0 })
      if !ignored.isEmpty { remarks.append("ignored columns: \(ignored.abbreviated(to: 20))") }
      remarks = remarks.map { "\(name): \($0)" }
    } catch { throw Trouble(error, in: name) }
  }

  /// Whether a text can be an id. Results are written to files of that name.
  package static func isUsable(id: String) -> Bool {
    guard let path = try? EntryName(Array(id.utf8)) else { return false }
    return path.parts == [id] && !EntryName.isHidden(id) && id.utf8.count <= 150
  }

  private static func students(in table: StudentTable) throws(Table.Problem) -> [Student] {
    var students: [Student] = []
    var earlier: [String: StudentTable.Entry] = [:]
    for entry in table.entries {
      var student = entry.student
      guard let id = student.id.isEmpty ? student.substituteIDs.first : student.id else {
        let reason = "there is no id or e-mail address\(student.name.isEmpty ? "" : " for \(student.name)")"
        throw Table.Problem(line: entry.line, reason: reason + ". Add one, under a header such as id or 학번")
      }
      student.id = id
      if TeamName.mayMeanNone(student.team) { student.team = "" }
      guard isUsable(id: id) else {
        throw Table.Problem(
          line: entry.line, reason: "the id \"\(id.prefix(60))\" cannot be used as a file name")
      }
      if let before = earlier.updateValue(entry, forKey: EntryName.folded(id)) {
        // A student in two sections has two rows.
        if before.student.name == student.name, before.student.email == student.email {
          if !student.team.isEmpty, let index = students.firstIndex(where: { $0.id == id && $0.team.isEmpty })
          {
            students[index].team = student.team
          }
          continue
        }
        throw Table.Problem(line: entry.line, reason: "the id \(id) already appears in line \(before.line)")
      }
      students.append(student)
    }
    guard !students.isEmpty else { throw Table.Problem(line: nil, reason: "it lists no students") }
    return students
  }

  /// Adds the students to a gradebook. Nobody leaves the class, and an empty cell erases nothing but a team.
  ///
  /// - Parameters:
  ///   - option: What commands need to find the gradebook, after a space.
  ///   - skippingTeams: The ids of the rows whose team cell is not applied.
  /// - Returns: What the instructor should know, a line each.
  public func enrol(in gradebook: Gradebook, option: String = "", skippingTeams: Set<String> = []) throws
    -> [String]
  {
    let removed = try gradebook.removedStudents()
    let known = StudentDirectory(try gradebook.students() + removed)
    let removedIDs = Set(removed.map(\.id))
    var merged: [Student] = []
    var (new, renamed, stillRemoved): ([Student], [String], [String]) = ([], [], [])
    for var student in students {
      let appliesTeam = hasTeams && !skippingTeams.contains(student.id)
      if !appliesTeam { student.team = "" }
      guard let before = known.student(sameAs: student) else {
        new.append(student)
        continue
      }
      if removedIDs.contains(before.id) { stillRemoved.append(before.id) }
      if !before.name.isEmpty, !student.name.isEmpty, !known.students(named: student.name).contains(before) {
        guard
          before.email.isEmpty || student.email.isEmpty
            || before.email.lowercased() == student.email.lowercased()
        else {
          let reason =
            "the id \(student.id) is \(student.name) here, but \(before.name) in the gradebook, with another e-mail "
            + "address. Give each student a different id; for the same person, change one of the two at a time"
          throw Trouble(Table.Problem(line: nil, reason: reason), in: name)
        }
        renamed.append("\(before.label) → \(student.name)")
      }
      var updated = before.updated(from: student)
      if appliesTeam { updated.team = student.team }
      merged.append(updated)
    }
    try requireNoCorrectedIDs(among: new, besides: merged, known, option: option)
    try gradebook.enrol(merged + new)
    var lines = ["\(name): \(students.count.counted("student")), \(new.count) new"] + remarks
    let withoutID = new.filter(\.hasSubstituteID).map(\.id)
    if !withoutID.isEmpty {
      lines.append(
        "\(name): there is no student id for these, so another identifier is used: \(withoutID.abbreviated(to: 3))"
      )
    }
    if !renamed.isEmpty { lines.append("\(name): names that changed: \(renamed.abbreviated())") }
    if !stillRemoved.isEmpty {
      lines.append(
        "\(name): removed earlier, and still not in the class: \(stillRemoved.abbreviated()). To "
          + "restore a student: lab gradebook remove STUDENT --undo --reason \"…\"")
    }
    return lines
  }

  /// The team in each row, by the id that its student has in the class.
  package func teams(among known: [Student]) -> [String: String] {
    let directory = StudentDirectory(known)
    return Dictionary(students.compactMap { row in directory.student(sameAs: row).map { ($0.id, row.team) } })
    { $1 }
  }

  /// Throws if a new id has the e-mail address of a student whom this roster does not list otherwise.
  private func requireNoCorrectedIDs(
    among new: [Student], besides listed: [Student], _ known: StudentDirectory, option: String
  ) throws(Trouble) {
    let listed = Set(listed.map(\.id))
    let commands = new.filter { $0.email.contains("@") }.compactMap { student -> String? in
      guard let before = known.students(.email, student.email).only, !listed.contains(before.id) else {
        return nil
      }
      return
        "  lab gradebook rename \(before.id.asShellWord) \(student.id.asShellWord)\(option) --reason \"id corrected\"  # \(student.email)"
    }
    guard !commands.isEmpty else { return }
    let reason =
      "a new id has the e-mail address of a student in the gradebook, so the roster was not added. If they are two students, "
      + "give each their own address. If the id was corrected, run this and add the roster again:\n"
    throw Trouble(Table.Problem(line: nil, reason: reason + commands.joined(separator: "\n")), in: name)
  }
}

extension Student {
  /// What can stand in for a missing id, the best first.
  var substituteIDs: [String] {
    [
      email, otherIDs[.login], otherIDs[.github], otherIDs[.canvas],
      otherIDs[.moodle].map { "participant-\($0)" },
    ]
    .compactMap { $0 }.filter { !$0.isEmpty }
  }

  /// Whether the id is missing, or is one of those substitutes.
  var hasSubstituteID: Bool { id.isEmpty || substituteIDs.contains(id) }

  /// The id that the university's own systems use.
  package var universityID: String { otherIDs[.university] ?? id }

  /// This student with what another table says. The id stays, because all records refer to it.
  package func updated(from other: Student) -> Student {
    var student = self
    for field in [\Student.name, \.email, \.section, \.team] where !other[keyPath: field].isEmpty {
      student[keyPath: field] = other[keyPath: field]
    }
    student.otherIDs.merge(other.otherIDs) { $1 }
    if !other.hasSubstituteID, other.id.count >= universityID.count || hasSubstituteID,
      other.id.lowercased() != id.lowercased(), other.id != otherIDs[.former]
    {
      student.otherIDs[.university] = other.id
    }
    return student
  }
}
