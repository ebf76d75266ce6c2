import Foundation
import Intake
import Records
import Reports

/// A roster that was named on the command line.
package struct RosterFile {
  package let path: String
  package let roster: Roster
  private let content: Data

  package init(_ path: String) throws {
    self.path = path
    content = try Roster.contents(ofFile: path)
    roster = try Roster(content, name: path)
  }

  package func enrol(in gradebook: Gradebook) throws {
    for line in try roster.enrol(in: gradebook, option: OpenGradebook.words(for: gradebook.file)) {
      Screen.note(Text(verbatim: Screen.harmless(line)))
    }
    try gradebook.remember([InputFile.input(at: path, content: content, kind: InputFile.roster)])
  }
}
