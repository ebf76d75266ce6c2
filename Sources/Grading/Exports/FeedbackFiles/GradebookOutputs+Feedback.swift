import CourseFolder
import Decisions
import Foundation
import GradePolicy
import GradebookDatabase
import Localization
import Platform
import Rosters
import Settings
import TerminalOutput

extension GradebookOutputs {
  /// Writes a page for each student and column, and beside it the diagrams of the failing runs that were released.
  package func feedback(into folder: String, in language: CourseLanguage = .english) throws {
    let grades = try gradesForOutput()
    try makeFolder(folder)
    var written: Set<String> = []
    var (count, withheld): (Int, [String]) = (0, [])
    try translating(to: language) {
      for item in grades.columns {
        let pages = try FeedbackPages(grades, item: item, from: open)
        if grades.rows.contains(where: pages.withholds) { withheld.append(item.name) }
        for row in grades.rows {
          let name = "\(row.student.id.asFileName)-\(item.name)"
          guard let page = try pages.page(for: row, named: name) else { continue }
          var files = page.diagrams
          files[name + ".html"] = Data(try page.feedback.page().utf8)
          for (file, content) in files { try protected.write(content, as: .page, to: "\(folder)/\(file)") }
          try protected.write(Data(page.feedback.markdown().utf8), as: .markdown, to: "\(folder)/\(name).md")
          written.formUnion(files.keys + [name + ".md"])
          count += 1
        }
      }
    }
    let stale = try stalePages(in: folder, grades).subtracting(written)
    for file in stale { try removeStale("\(folder)/\(file)") }
    warn(aboutWithheld: withheld)
    let drawn =
      written.count > 2 * count
      ? " It also has \((written.count - 2 * count).counted("diagram")) of failing runs." : ""
    let removed = stale.isEmpty ? "" : " Removed \(stale.count.counted("outdated file"))."
    try done(
      "\(count.countedWithVerb("page")) in \(folder), each as HTML and as Markdown.\(drawn)\(removed)",
      "feedback")
  }

  /// Writes the pages of one week or assignment as the zip that a platform's bulk upload takes.
  package func feedback(
    toUpload file: String, on platform: FeedbackUpload.Platform, worksheet: String?,
    in language: CourseLanguage
  ) throws {
    let item = try neededItem("--upload")
    guard worksheet == nil || platform == .moodle else {
      throw UsageError("--worksheet requires --upload moodle")
    }
    try protected.check(file)
    let pages = try FeedbackPages(gradesForOutput().only(item), item: item, from: open)
    var upload = try FeedbackUpload(pages, from: open.gradebook)
    try translating(to: language) {
      switch platform {
      case .canvas: try upload.addForCanvas()
      case .moodle:
        try upload.addForMoodle(
          worksheet: worksheet.map { try MoodleWorksheet(Roster.contents(ofFile: $0), name: $0) })
      }
    }
    warn(aboutWithheld: pages.grades.rows.contains(where: pages.withholds) ? [item.name] : [])
    for warning in upload.warnings { Screen.warn(Text(verbatim: warning)) }
    try translating(to: language) { try write(undelivered: upload.undelivered, of: pages, beside: file) }
    guard upload.count > 0 else { throw UsageError("there is no page to upload, so \(file) was not written") }
    try protected.write(upload.archive, as: FeedbackUpload.kind, to: file)
    try done(
      "The feedback of \(upload.count.counted("student")) is in \(file). \(platform.instruction)",
      "feedback for \(platform)")
  }

  /// Writes the pages that the instructor must send to team members by hand.
  private func write(undelivered rows: [ClassGrades.Row], of pages: FeedbackPages, beside zip: String) throws
  {
    let folder = (zip.lowercased().hasSuffix(".zip") ? String(zip.dropLast(4)) : zip) + "-by-hand"
    func name(_ id: String) -> String { "\(id.asFileName)-\(pages.item.name)" }
    for id in try knownIDs() { try removeStale("\(folder)/\(name(id)).html") }
    guard !rows.isEmpty else { return }
    try makeFolder(folder)
    for row in rows {
      guard let page = try pages.page(for: row, named: name(row.student.id)) else { continue }
      for (file, content) in page.diagrams {
        try protected.write(content, as: .page, to: "\(folder)/\(file)")
      }
      try protected.write(
        Data(try page.feedback.page().utf8), as: .page, to: "\(folder)/\(name(row.student.id)).html")
    }
    Screen.warn(
      Text(
        verbatim:
          "Send these their own pages from \(folder): \(rows.map(\.student.id).abbreviated(to: 20)). They have no upload of "
          + "their own in Canvas, and a comment on their team's would show their grade to a teammate."))
  }

  private func translating(to language: CourseLanguage, _ body: () throws -> Void) throws {
    Language.select(language.rawValue)
    defer { Language.select(CourseLanguage.english.rawValue) }
    try body()
  }

  private func warn(aboutWithheld names: [String]) {
    guard !names.isEmpty else { return }
    Screen.warn(
      "In \(names.abbreviated()), stages that are not yet due for a student are left out. To show them now: "
        + "lab grade --release --assignment NAME --early \"…\"\(open.option)")
  }

  /// The files in a folder that are named like pages, except those about other work of students who are still in the class.
  private func stalePages(in folder: String, _ grades: ClassGrades) throws -> Set<String> {
    let ids = Set(try knownIDs().map(\.asFileName))
    let enrolled = Set(grades.rows.map(\.student.id.asFileName))
    let schedule = open.schedule
    let items = schedule.weeks + schedule.assignments + open.suites.map(open.item(for:))
    let kept = Set(
      items.filter { other in grades.columns.allSatisfy { !other.overlaps($0.scope) } }.map(\.name))
    let names = Set(items.map(\.name)).union(try open.gradebook.lastReport().grades.values.flatMap(\.keys))
    let files = (try? FileManager.default.contentsOfDirectory(atPath: folder)) ?? []
    return Set(
      files.filter { file in
        guard let page = file.wholeMatch(of: /(.+?)(?:-\w+\.[\w-]+\.html|\.html|\.md)/)?.1 else {
          return false
        }
        return page.indices.contains { index in
          guard page[index] == "-" else { return false }
          let (id, name) = (String(page[..<index]), String(page[index...].dropFirst()))
          return ids.contains(id) && names.contains(name) && !(enrolled.contains(id) && kept.contains(name))
        }
      })
  }
}
