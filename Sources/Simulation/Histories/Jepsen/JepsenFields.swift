import Localization

/// The fields of one event in a file, as indices of its tokens.
struct JepsenFields {
  let line: Int
  var process: Int?
  var type: Int?
  var function: Int?
  var value: Int?
  var key: Int?
  var final: Int?
}

extension JepsenFields {
  private static let loggers: [[UInt8]] = ["jepsen.util", "jepsen.print"].map { Array($0.utf8) }

  /// Reads `history.edn` or its JSON form: maps one after the other, or in a list or vector.
  static func forEach(
    inMaps bytes: ByteStream, isJSON: Bool, file: String,
    _ body: (JepsenFields, EDNTokens) throws(HistoryFileError) -> Void
  ) throws(HistoryFileError) {
    var reader = EDNReader(bytes, file: file, isJSON: isJSON)
    var end: Unicode.Scalar?
    while let next = try reader.peek() {
      if next == end || end == nil && (next == "[" || next == "(") {
        end = end != nil ? nil : next == "[" ? "]" : ")"
        reader.advance()
      } else {
        let line = reader.line
        reader.tokens.removeAll()
        try reader.readValue()
        try body(JepsenFields(map: reader.tokens, file: file, line: line), reader.tokens)
      }
    }
    if let end { throw reader.malformed("\(end) at the end of the history") }
  }

  /// Reads `history.txt` or `jepsen.log`, where an operation is a line of process, type, function, value and error.
  static func forEach(
    inLines bytes: ByteStream, file: String,
    _ body: (JepsenFields, EDNTokens) throws(HistoryFileError) -> Void
  ) throws(HistoryFileError) {
    var (rest, number, tokens) = (bytes, 0, EDNTokens())
    while let line = rest.line()?[...] {
      number += 1
      guard let columns = operation(in: line) ?? message(in: line).flatMap(operation) else { continue }
      var reader = EDNReader(ByteStream(Array(columns)), file: file, line: number)
      var starts: [Int] = []
      tokens.removeAll()
      swap(&tokens, &reader.tokens)
      while starts.count < 4, try reader.peek() != nil {
        starts.append(reader.tokens.list.count)
        try reader.readValue()
      }
      swap(&tokens, &reader.tokens)
      guard starts.count == 4 else {
        throw HistoryFileError(
          file: file, line: number, expected: "PROCESS, type, function and value",
          found: .vector(starts.map(tokens.value)))
      }
      try body(
        JepsenFields(
          line: number, process: starts[0], type: starts[1], function: starts[2], value: starts[3]), tokens)
    }
  }

  private init(map tokens: EDNTokens, file: String, line: Int) throws(HistoryFileError) {
    guard tokens.list[0].kind == .map else {
      throw HistoryFileError(
        file: file, line: line, expected: "one map for each event, {:process … :type … :f … :value …}",
        found: tokens.value(at: 0))
    }
    self.init(line: line)
    var name = 1
    while name < tokens.list.count {
      let index = tokens.index(after: name)
      if tokens.isName("process", at: name) { process = index }
      if tokens.isName("type", at: name) { type = index }
      if tokens.isName("f", at: name) { function = index }
      if tokens.isName("value", at: name) { value = index }
      if tokens.isName("key", at: name) { key = index }
      if tokens.isName("final?", at: name) { final = index }
      name = tokens.index(after: index)
    }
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
