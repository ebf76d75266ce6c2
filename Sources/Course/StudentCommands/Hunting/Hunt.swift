import CourseFolder
import Foundation
import Languages
import Platform

/// A copy of a student's code with one deliberate bug, in `hunts/NAME` of their course folder.
///
/// The copy is a course folder of its own, so its runs earn no points. The answer is in the student's `.lab/hunts`.
package struct Hunt {
  /// What is stored.
  struct Record: Codable {
    let week: String
    let stage: String
    let mutation: Mutation
    let function: String?
    let scenario: String
    let seed: UInt64
    let createdMilliseconds: Int
    var hintsShown: Int = 0
    var isRevealed: Bool = false
    var isSolved: Bool = false
  }

  /// "1B-2"
  package let name: String
  /// The student's own course folder.
  package let owner: Course
  var record: Record

  /// The id of the stage that catches the bug.
  package var stage: String { record.stage }
  var course: Course { Self.course(named: name, of: owner) }

  static func course(named name: String, of owner: Course) -> Course {
    Course(folder: owner.folder.appendingPathComponent("hunts/\(name)"))
  }

  private static func file(named name: String, of owner: Course) -> URL {
    owner.hidden.appendingPathComponent("hunts/\(name).json")
  }

  /// A course folder's hunts, the oldest first.
  package static func all(of owner: Course) -> [Hunt] {
    let files = try? FileManager.default.contentsOfDirectory(
      atPath: owner.hidden.appendingPathComponent("hunts").path)
    return (files ?? []).compactMap { Hunt(named: ($0 as NSString).deletingPathExtension, of: owner) }
      .sorted { $0.record.createdMilliseconds < $1.record.createdMilliseconds }
  }

  /// The hunt that a course folder is, if it is one.
  package static func of(_ course: Course) -> Hunt? {
    let parent = course.folder.deletingLastPathComponent()
    guard parent.lastPathComponent == "hunts" else { return nil }
    return Hunt(
      named: course.folder.lastPathComponent, of: Course(folder: parent.deletingLastPathComponent()))
  }

  /// A path in the hunt's week as it is typed in the current folder.
  func displayPath(_ path: String = "") -> String {
    let shown = owner.displayPath("hunts/\(name)/\(record.week)/\(path)")
    return shown.isEmpty ? "." : shown
  }

  func save() throws {
    let file = Self.file(named: name, of: owner)
    try NotWritable.writing(file) {
      try FileManager.default.createDirectory(
        at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
      try JSONEncoder().encode(record).write(to: file, options: .atomic)
    }
  }
}

extension Hunt {
  private init?(named name: String, of owner: Course) {
    guard
      let record = try? JSONDecoder().decode(
        Record.self, from: Data(contentsOf: Self.file(named: name, of: owner)))
    else { return nil }
    self.init(name: name, owner: owner, record: record)
  }
}

/// How many hunts a student has started, and how they ended.
package struct HuntCounts: Encodable {
  let started: Int
  /// Without revealing the change.
  let solved: Int
  let revealed: Int

  /// Counts a course folder's hunts.
  package init(of course: Course) {
    let records = Hunt.all(of: course).map(\.record)
    started = records.count
    solved = records.count { $0.isSolved && !$0.isRevealed }
    revealed = records.count(where: \.isRevealed)
  }

  /// A line for `lab status`; nil without any hunt.
  package var text: Text? {
    guard started > 0 else { return nil }
    return
      "Bug hunts, which have no points: \(solved) solved, \(revealed) revealed, \(started - solved - revealed) open"
  }
}
