import Foundation
import Rosters

/// A roster that was named on the command line.
package struct RosterFile {
  package let path: String
  package let roster: Roster
  let content: Data

  package init(_ path: String) throws { try self.init(path, content: Roster.contents(ofFile: path)) }

  package init(_ path: String, content: Data) throws {
    self.path = path
    self.content = content
    roster = try Roster(content, name: path)
  }
}
