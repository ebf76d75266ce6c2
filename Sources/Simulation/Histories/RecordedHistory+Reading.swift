import Foundation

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
    var bytes = Array(text.utf8)
    try self.init(named: name, format: format, model: model) {
      defer { bytes = [] }
      return bytes
    }
  }

  /// Reads a history from the chunks of a file, until one is empty. The other parameters are the same.
  public init(
    named name: String, format: HistoryFormat? = nil, model: HistoryModel? = nil,
    nextChunk: @escaping () -> [UInt8]
  ) throws(HistoryFileError) {
    var bytes = try Self.normalized(ByteStream([], then: nextChunk), file: name)
    let head = Array(bytes.peek(Self.headSize).lazy.filter { $0 > 0x20 })
    let isBlankJSON = head.isEmpty && [".json", ".jsonl"].contains(where: name.lowercased().hasSuffix)
    let format = format ?? (isBlankJSON ? .json : HistoryFormat(detectedIn: head))
    var builder = JepsenHistoryBuilder(
      file: name, preferring: format == .etcd ? .register : format == .keyValue ? .keyValue : model)
    func add(_ fields: JepsenFields, _ tokens: EDNTokens) throws(HistoryFileError) {
      try builder.add(fields, in: tokens)
    }

    switch format {
    case .json where !Self.hasEvents(json: head):
      guard let text = String(validating: bytes.peek(.max), as: UTF8.self) else {
        throw HistoryFileError(file: name, line: nil, problem: .invalidEncoding)
      }
      self = try JSONLines.history(in: text, named: name)
    case .json, .keyValue, .edn:
      try JepsenFields.forEach(inMaps: bytes, isJSON: format == .json, file: name, add)
      self = try builder.finish()
    case .etcd, .text:
      try JepsenFields.forEach(inLines: bytes, file: name, add)
      self = try builder.finish()
    }
    // Reading lines skips whatever is not an operation, so any other kind of file gives an empty history.
    if count == 0, head.isEmpty ? model == nil : format == .etcd || format == .text {
      throw HistoryFileError(file: name, line: nil, problem: .noOperations(format: format))
    }
    switch (self, model) {
    case (.registers, .keyValue), (.literalRegisters, .keyValue), (_, nil), (_, self.model): break
    case (_, let model?):
      throw HistoryFileError(file: name, line: nil, problem: .otherModel(found: self.model, expected: model))
    }
  }

  /// The number of bytes from which the format and the line endings are detected.
  private static let headSize: Int = 65_536

  /// Whether JSON without white space has Jepsen's events, instead of lab's header.
  private static func hasEvents(json head: [UInt8]) -> Bool {
    let text = String(decoding: head, as: UTF8.self)
    return text.hasPrefix("[") || !text.contains("\"history\":") && text.contains("\"type\":")
  }

  /// The text as UTF-8 without a byte order mark, and with line feeds if its lines end in carriage returns alone.
  private static func normalized(_ original: ByteStream, file: String) throws(HistoryFileError) -> ByteStream
  {
    var bytes = original
    // PowerShell redirects output as UTF-16.
    if [[0xFF, 0xFE], [0xFE, 0xFF]].contains(bytes.peek(2)) {
      guard let text = String(data: Data(bytes.peek(.max)), encoding: .utf16) else {
        throw HistoryFileError(file: file, line: nil, problem: .invalidEncoding)
      }
      bytes = ByteStream(Array(text.utf8))
    }
    if bytes.peek(3) == [0xEF, 0xBB, 0xBF] { bytes.skip(3) }
    let (lineFeed, carriageReturn, head) = (UInt8(ascii: "\n"), UInt8(ascii: "\r"), bytes.peek(headSize))
    guard head.contains(carriageReturn), !head.contains(lineFeed) else { return bytes }
    return ByteStream(bytes.peek(.max).map { $0 == carriageReturn ? lineFeed : $0 })
  }
}

extension HistoryFormat {
  /// The format that a file's first characters show, apart from white space.
  fileprivate init(detectedIn bytes: [UInt8]) {
    var characters = bytes.lazy.map { Unicode.Scalar($0) }.makeIterator()
    self =
      switch (characters.next(), characters.next()) {
      case ("{", "\""): .json
      case ("[", "{") where characters.next() == "\"": .json
      case ("{", _), (";", _), ("#", "_"), ("#", "j"), ("#", "k"): .edn
      case ("[", let next?), ("(", let next?): "{#;[(])".unicodeScalars.contains(next) ? .edn : .text
      default: .text
      }
  }
}
