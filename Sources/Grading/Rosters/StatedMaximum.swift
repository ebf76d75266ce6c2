import Foundation
import Platform

/// Finds what the marks in one column of a table are out of, if the table says so.
struct StatedMaximum {
  /// The headers of a column with the maximum, in the form that `TableColumn.normalized` gives them.
  static let headers: Set<String> = [
    "max", "maximum", "maximumgrade", "maxgrade", "maxpoints", "maximumpoints", "maxscore", "maximumscore",
    "maxmarks",
    "maxmark", "outof", "pointspossible", "possible", "만점", "배점", "최고성적", "최대성적",
  ]

  private let column: Int?
  /// In hundredths.
  private let ofAllRows: Int?

  /// - Parameter title: The assignment's title, in which a number in parentheses is its id in Canvas.
  init(ofColumn marks: Int, in table: StudentTable, title: String) {
    let names = table.ignoredHeaders.map(TableColumn.normalized)
    // Gradescope writes "Report - Max Points" beside "Report".
    column =
      names.firstIndex { $0 == names[marks] + "maxpoints" } ?? names.firstIndex(where: Self.headers.contains)
    let header = table.ignoredHeaders[marks]
    ofAllRows =
      table.pointsPossible.dropFirst(marks).first.flatMap(Self.number)
      ?? (header == title ? nil : Self.inHeader(header, hasID: table.isFromCanvas))
  }

  /// The maximum for a row, in hundredths.
  func hundredths(for entry: StudentTable.Entry) -> Int? {
    column.flatMap { Self.number(entry.otherCells[$0]) } ?? ofAllRows
  }

  /// Canvas has 0 points possible for work that is not graded in points.
  static func number(_ text: some StringProtocol) -> Int? {
    Decimals.hundredths(String(text).replacing(",", with: ".")).flatMap {
      (1...100_000_000).contains($0) ? $0 : nil
    }
  }

  /// "Points (out of 10)", "Score /10", "점수(10점)", Blackboard's "[Total Pts: 10 Score]", Brightspace's "MaxPoints:10".
  private static func inHeader(_ header: String, hasID: Bool) -> Int? {
    let text = header.prefix(200).precomposedStringWithCompatibilityMapping.lowercased()
    if text.contains(/%|\bpercent/) && !text.contains(/[0-9]\s*(%|percent)/) { return 10_000 }
    let before = /(?:\bof|\bmax\.?|\bmaximum|maxpoints|total pts|만점|\/)\s*[:=]?\s*([0-9]+(?:[.,][0-9]+)?)/
      .wordBoundaryKind(.simple)
    let after = /([0-9]+(?:[.,][0-9]+)?)\s*(?:점|(?:points?|pts?|marks|max)\s*[)\]])/
    let bare = /[(\[]\s*(?:0\s*[-–]\s*)?([0-9]{1,3}(?:[.,][0-9]+)?)\s*[)\]]/
    // A date such as "3/14/2027" or "due 3/14" has a slash too.
    let plain = text.replacing(/[0-9]+\/[0-9\/]+/, with: "")
    return
      (plain.firstMatch(of: before)?.1 ?? plain.firstMatch(of: after)?.1
      ?? (hasID ? nil : plain.firstMatch(of: bare)?.1))
      .flatMap { number($0) }
  }
}
