import Diagnosis
import Runner
import TerminalOutput

/// The student's lines that one handler ran, each value after its expression: `if term«3» > self.term«2»: → True`.
struct CodeListing {
  /// How much is left out. Each case includes the earlier ones.
  enum Folding: CaseIterable, Comparable {
    case nothing
    /// Iterations and calls that take the same path as an earlier one.
    case repetitions
    /// Calls within calls that only return a value, which their caller's line shows.
    case innerQueries
    /// All such calls.
    case queries
  }

  /// A row with the rows that ran inside it.
  private struct Block {
    let row: Int
    let end: Int
    let children: [Block]
  }

  /// Deeper calls are a recursion, and are never listed.
  private static let maxDepth: Int = 12
  private static let maxIndent: Int = 8
  private static let maxLinesPerRow: Int = 4
  private static let minColumns: Int = 10
  /// A longer value is shortened when it appears again.
  private static let maxRepeatedColumns: Int = 24

  private let statements: [ExecutedLines.Statement]
  private let rows: [ExecutedLines.Row]
  /// The rows that changed a field, had an effect or raised an exception.
  private let activeRows: Set<Int>
  private let folding: Folding
  private let columns: Int
  private var shownValues: Set<String> = []
  private(set) var lines: [StoryLine] = []
  /// Whether it leaves out something that a listing without folding has.
  private(set) var isFolded: Bool = false

  /// Nil if the handler's lines were not recorded.
  init?(of event: RunPicture.Event, in picture: RunPicture, folding: Folding, columns: Int) {
    guard let recorded = event.lines, let statements = picture.statements else { return nil }
    self.statements = statements
    self.folding = folding
    self.columns = columns
    rows = recorded.rows
    let callers = Set(picture.effects(ofHandler: event).flatMap { $0.callers ?? [] })
    activeRows = Set(recorded.writes?.map(\.row) ?? []).union(
      recorded.rows.indices.filter {
        recorded.rows[$0].raises == true || callers.contains(statements[recorded.rows[$0].statement].source)
      })
    add(blocks(in: rows.indices), file: nil)
    if rows.isEmpty { lines.append(StoryLine("  none of your lines ran", .grey)) }
    if recorded.end == .truncated {
      lines.append(StoryLine("  … the handler goes on; only \(rows.count) lines are recorded", .yellow))
    }
  }

  /// A row's code with its values, and what came of it.
  static func text(
    of row: ExecutedLines.Row, _ statement: ExecutedLines.Statement,
    showing shown: (String) -> String = { $0 }
  ) -> Text {
    let code = zip(statement.pieces, row.values + [""]).map { $1.isEmpty ? $0 : "\($0)«\(shown($1))»" }
    let text = Text(verbatim: code.joined())
    guard let result = row.result else { return text }
    return row.raises == true ? "\(text) ✘ raises \(result)" : text + Text(verbatim: " → " + shown(result))
  }

  // MARK: The tree

  private func statement(_ row: Int) -> ExecutedLines.Statement { statements[rows[row].statement] }

  private func blocks(in range: Range<Int>) -> [Block] {
    var blocks: [Block] = []
    var start = range.lowerBound
    while start < range.upperBound {
      let end = (start + 1..<range.upperBound).first { !encloses(start, $0) } ?? range.upperBound
      let isListed = rows[start].depth < Self.maxDepth
      blocks.append(Block(row: start, end: end, children: isListed ? self.blocks(in: start + 1..<end) : []))
      start = end
    }
    return blocks
  }

  private func encloses(_ outer: Int, _ inner: Int) -> Bool {
    guard rows[inner].depth == rows[outer].depth else { return rows[inner].depth > rows[outer].depth }
    guard statement(inner).kind != .call else { return false }
    return switch statement(outer).kind {
    case .call: true
    case .iteration: min(statement(inner).indent, 2 * Self.maxIndent) > statement(outer).indent
    case .statement, .return: false
    }
  }

  /// Equal for iterations or calls that run the same statements; nil for what is never folded as a repetition.
  private func path(of block: Block) -> [Int]? {
    let span = block.row..<block.end
    guard folding >= .repetitions, [.call, .iteration].contains(statement(block.row).kind),
      !rows[span].contains(where: { $0.raises == true })
    else { return nil }
    return rows[span].map(\.statement)
  }

  private func isHiddenQuery(_ block: Block) -> Bool {
    let depth = rows[block.row].depth
    let isHidden = folding == .queries && depth > 0 || folding == .innerQueries && depth > 1
    guard isHidden, statement(block.row).kind == .call else { return false }
    let span = block.row..<block.end
    let returnsValue = span.last { rows[$0].depth == depth }.map { statement($0).kind == .return } == true
    return returnsValue && !span.contains(where: activeRows.contains)
  }

  // MARK: The text

  /// - Parameter file: The file of the caller.
  private mutating func add(_ blocks: [Block], file: String?) {
    var seen: Set<[Int]> = []
    var repeated: [Block] = []
    for block in blocks where !isHiddenQuery(block) {
      if let path = path(of: block), path.count > 1, !seen.insert(path).inserted {
        if repeated.last.map({ rows[$0.row].statement != rows[block.row].statement }) == true {
          addNote(on: repeated)
          repeated = []
        }
        repeated.append(block)
        continue
      }
      addNote(on: repeated)
      repeated = []
      add(block, file: file)
    }
    addNote(on: repeated)
  }

  private mutating func add(_ block: Block, file: String?) {
    let statement = statement(block.row)
    let hidesCalls = block.children.contains(where: isHiddenQuery)
    isFolded = isFolded || hidesCalls
    var shown = shownValues
    var row = rows[block.row]
    // The row in which it began names the exception.
    let passesException = row.raises == true && rows[block.row + 1..<block.end].contains { $0.raises == true }
    if passesException { row.result = nil }
    var text = Self.text(of: row, statement) { value in
      shown.insert(value).inserted ? value : value.cut(toColumns: Self.maxRepeatedColumns)
    }
    if folding != .nothing, text.localized.displayColumns > Self.maxLinesPerRow * (columns - 20) {
      // The code and its outcome stay whole.
      text = Self.text(of: row, statement) { $0.cut(toColumns: 2 * Self.maxRepeatedColumns) }
      isFolded = true
    } else {
      shownValues = shown
    }
    if statement.kind != .call {
      let number = String(statement.line)
      let gutter = number.rightAligned(inColumns: 4) + (hidesCalls ? "+" : " ")
      append(
        passesException ? text + " ✘" : text, gutter: gutter, at: block.row,
        rows[block.row].raises == true ? .red : nil)
    } else if rows[block.row].depth >= Self.maxDepth {
      append("… deeper calls are not listed", at: block.row, .grey)
    } else if statement.file != file {
      let name = statement.file.split(separator: "/").last ?? ""
      append(Text(verbatim: "\(name): ") + text, gutter: file == nil ? "" : nil, at: block.row, .grey)
    }
    add(block.children, file: statement.file)
  }

  private mutating func addNote(on repeated: [Block]) {
    guard let first = repeated.first else { return }
    isFolded = true
    let values = repeated.compactMap { rows[$0.row].values.first { !$0.isEmpty } }
    let note: Text = "… \(repeated.count) more with the same lines"
    let room = columns - 12 - margin(of: first.row).count - note.localized.displayColumns
    let list = values.joined(separator: ", ").cut(toColumns: max(8, room))
    append(values.isEmpty ? note : note + Text(verbatim: ": " + list), at: first.row, .grey)
  }

  private func margin(of row: Int) -> String {
    String(repeating: "│", count: rows[row].depth)
      + String(
        repeating: " ", count: (rows[row].depth > 0 ? 1 : 0) + 2 * min(statement(row).indent, Self.maxIndent))
  }

  private mutating func append(_ text: Text, gutter: String? = nil, at row: Int, _ colour: Screen.Colour?) {
    let blank = String(repeating: " ", count: 5)
    var start = (gutter ?? blank) + margin(of: row)
    var rest = text.localized[...]
    // Unlike prose, code has long runs without a space, which must not be cut off.
    while !rest.isEmpty {
      let room = max(Self.minColumns, columns - start.displayColumns)
      var width = 0
      var part = rest.prefix {
        width += String($0).displayColumns
        return width <= room
      }
      let hasMore = part.endIndex < rest.endIndex
      if hasMore, let space = part.lastIndex(of: " "), part[space...].count < room / 2 {
        part = part[..<space]
      }
      lines.append(.verbatim(start + part, columns: columns, colour))
      rest = rest[part.endIndex...].drop { $0 == " " }
      start = blank + margin(of: row) + "    "
    }
  }
}
