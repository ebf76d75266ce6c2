extension RecordedHistory {
  /// Reads a history from a file's text.
  ///
  /// - Parameters:
  ///   - text: The file's content.
  ///   - name: What errors call the file.
  ///   - format: By default, the one that the content shows.
  ///   - model: The model that the history must have. By default, any.
  /// - Throws: The first problem in the text, with its line.
  public init(
    _ text: String, named name: String, format: HistoryFormat? = nil, model: HistoryModel? = nil
  ) throws(HistoryFileError) {
    let bytes = Self.normalized(text)
    let format = format ?? HistoryFormat(detectedIn: bytes)
    let preferred = format == .etcd ? .register : format == .keyValue ? .keyValue : model
    switch format {
    case .etcd, .text: self = try JepsenEvents(lines: bytes, file: name).history(preferring: preferred)
    case .keyValue, .edn: self = try JepsenEvents(edn: bytes, file: name).history(preferring: preferred)
    case .json: self = try JSONLines.history(in: String(decoding: bytes, as: UTF8.self), named: name)
    }
    // Reading lines skips whatever is not an operation, so any other kind of file gives an empty history.
    let isBlank = bytes.allSatisfy { $0 <= 0x20 }
    if count == 0, isBlank ? model == nil : format == .etcd || format == .text {
      throw HistoryFileError(file: name, line: nil, problem: .noOperations(format: format))
    }
    if case .registers = self, model == .keyValue { return }
    if let model, model != self.model {
      throw HistoryFileError(file: name, line: nil, problem: .otherModel(found: self.model, expected: model))
    }
  }

  /// The text without a byte order mark, and with line feeds if its lines end in carriage returns alone.
  private static func normalized(_ text: String) -> [UInt8] {
    let (lineFeed, carriageReturn) = (UInt8(ascii: "\n"), UInt8(ascii: "\r"))
    let bytes = Array(text.utf8.dropFirst(text.unicodeScalars.first == "\u{FEFF}" ? 3 : 0))
    return bytes.contains(lineFeed) ? bytes : bytes.map { $0 == carriageReturn ? lineFeed : $0 }
  }
}

extension HistoryFormat {
  /// The format that a file's first two characters show, apart from white space.
  fileprivate init(detectedIn bytes: [UInt8]) {
    var characters = bytes.lazy.filter { $0 > 0x20 }.map { Unicode.Scalar($0) }.makeIterator()
    self =
      switch (characters.next(), characters.next()) {
      case ("{", "\""): .json
      case ("{", _), (";", _), ("#", "_"), ("#", "j"), ("#", "k"): .edn
      case ("[", let next?), ("(", let next?): "{#;[(])".unicodeScalars.contains(next) ? .edn : .text
      default: .text
      }
  }
}
