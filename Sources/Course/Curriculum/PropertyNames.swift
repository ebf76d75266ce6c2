import CourseFiles
import Foundation
import Synchronization

/// The stable ids of a week's properties, so that a recorded failure is recognised after its property was reworded.
///
/// They are in the week's `Messages/properties.tsv`. A row has the id, the current name, and every earlier name.
package struct PropertyNames: Sendable, Equatable {
  private struct Row: Equatable {
    let id: String
    let current: String
  }

  private static let loaded: Mutex<[String: PropertyNames]> = Mutex([:])

  /// By current and earlier names.
  private var rows: [String: Row] = [:]

  /// Reads a table, whose first line is a header.
  package init(table: String = "") {
    for line in table.split(whereSeparator: \.isNewline).dropFirst() {
      let cells = line.split(separator: "\t").map(String.init)
      for name in cells.dropFirst() { rows[name] = Row(id: cells[0], current: cells[1]) }
    }
  }

  /// A week's table. It is empty for a week that has none.
  package static func of(week: String) -> PropertyNames {
    loaded.withLock { loaded in
      if let known = loaded[week] { return known }
      let course = (try? CourseFiles.folder().path) ?? ""
      let folder = (try? FileManager.default.contentsOfDirectory(atPath: course))?.first {
        $0.hasPrefix(week + "-")
      }
      let table = folder.flatMap {
        try? String(contentsOfFile: "\(course)/\($0)/Messages/properties.tsv", encoding: .utf8)
      }
      let names = PropertyNames(table: table ?? "")
      loaded[week] = names
      return names
    }
  }

  /// The id of the property with this current or earlier name. A name that is not in the table is its own id.
  package func id(of name: String) -> String { rows[name]?.id ?? name }

  /// A recorded message, "NAME: evidence", with its property's current name.
  package func updated(_ message: String) -> String {
    let name = rows.keys.filter { message.hasPrefix($0 + ":") }.max { $0.count < $1.count }
    guard let name, let row = rows[name] else { return message }
    return row.current + message.dropFirst(name.count)
  }
}
