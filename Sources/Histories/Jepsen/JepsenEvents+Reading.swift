extension JepsenEvents {
  private static let loggers: [[UInt8]] = ["jepsen.util", "jepsen.print"].map { Array($0.utf8) }

  /// Reads `history.edn`: maps one after the other, or in a list or vector.
  init(edn bytes: [UInt8], file: String) throws(HistoryFileError) {
    self.file = file
    var reader = EDNReader(bytes[...], file: file)
    var end: Unicode.Scalar?
    while let next = try reader.peek() {
      if next == end || end == nil && (next == "[" || next == "(") {
        end = end != nil ? nil : next == "[" ? "]" : ")"
        reader.advance()
      } else {
        let line = reader.line
        try add(map: reader.value(), line: line)
      }
    }
    if let end { throw reader.malformed("\(end) at the end of the history") }
  }

  /// Reads `history.txt` or `jepsen.log`, where an operation is a line of process, type, function, value and error.
  init(lines bytes: [UInt8], file: String) throws(HistoryFileError) {
    self.file = file
    var rest = bytes[...]
    var number = 0
    while !rest.isEmpty {
      let line = rest.prefix { $0 != UInt8(ascii: "\n") }
      rest = rest.dropFirst(line.count + 1)
      number += 1
      guard let columns = Self.operation(in: line) ?? Self.message(in: line).flatMap(Self.operation) else {
        continue
      }
      var reader = EDNReader(columns, file: file, line: number)
      var values: [EDN] = []
      while values.count < 4, try reader.peek() != nil { values.append(try reader.value()) }
      guard values.count == 4, case .integer(let process) = values[0], case .keyword(let function) = values[2]
      else {
        throw malformed("PROCESS, type, function and value", .vector(values), line: number)
      }
      events.append(
        JepsenEvent(
          line: number, process: process, kind: try kind(values[1], line: number), function: function,
          value: values[3]))
    }
  }

  private mutating func add(map: EDN, line: Int) throws(HistoryFileError) {
    guard case .map(let entries) = map else {
      throw malformed("one map for each event, {:process … :type … :f … :value …}", map, line: line)
    }
    func field(_ name: String) -> EDN? {
      stride(from: 0, to: entries.count, by: 2).first { entries[$0] == .keyword(name) }.map {
        entries[$0 + 1]
      }
    }
    let process = field("process") ?? .nothing
    // The nemesis has a name instead of a number.
    if case .keyword = process { return }
    guard case .integer(let number) = process else {
      throw malformed("a number as :process", process, line: line)
    }
    let kind = try kind(field("type") ?? .nothing, line: line)
    guard case .keyword(let function)? = field("f") else {
      throw malformed("a keyword as :f", field("f") ?? .nothing, line: line)
    }
    events.append(
      JepsenEvent(
        line: line, process: number, kind: kind, function: function, value: field("value") ?? .nothing,
        key: field("key")))
  }

  /// The text, if it begins with a number and a keyword.
  private static func operation(in text: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    let start = text.drop { $0 <= 0x20 }
    let digits = start.prefix { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
    let rest = start.dropFirst(digits.count)
    let isOperation =
      !digits.isEmpty && rest.first ?? .max <= 0x20 && rest.first { $0 > 0x20 } == UInt8(ascii: ":")
    return isOperation ? start : nil
  }

  /// What a line of the log says after the name of the logger that prints operations.
  private static func message(in line: ArraySlice<UInt8>) -> ArraySlice<UInt8>? {
    for index in line.indices where line[index] == UInt8(ascii: "j") {
      guard let logger = loggers.first(where: { line[index...].starts(with: $0) }) else { continue }
      return line[(index + logger.count)...].drop { " \t:-".utf8.contains($0) }
    }
    return nil
  }
}
