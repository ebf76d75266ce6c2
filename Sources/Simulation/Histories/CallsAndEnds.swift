import Checkers

/// Foundation has a class of this name.
typealias Operation = Checkers.Operation

/// Makes operations of calls and ends that come in the order of time, each with its line as the time.
/// Those that share a line get the following numbers.
struct CallsAndEnds<Input> {
  /// An operation without its result.
  struct Entry {
    /// The time of its first event.
    let id: Int
    /// Negative while reading, if the file names no process.
    var client: Int
    var call: Int
    var `return`: Int?
    var input: Input
    /// The kind of its last event.
    var kind: JepsenEvent.Kind = .invoke
  }

  let file: String
  /// Whether a completion needs an invocation with the same arguments, and a process must stop after an `:info`.
  let isStrict: Bool
  /// An operation in words.
  let describe: (Input) -> Text
  var entries: [Entry] = []
  /// Each client's last operation, with the line of its call.
  private var latest: [Int: (index: Int, line: Int)] = [:]
  /// Each operation without a process is a client of its own.
  private var unnamed: (open: [Int], count: Int) = ([], 0)
  private var time = 0

  init(file: String, isStrict: Bool, describe: @escaping (Input) -> Text) {
    self.file = file
    self.isStrict = isStrict
    self.describe = describe
  }

  mutating func call(_ input: Input, by process: Int?, line: Int) throws(HistoryFileError) {
    let client = process ?? newClient()
    time = max(time + 1, line)
    try add(Entry(id: time, client: client, call: time, input: input), line: line)
    if process == nil { unnamed.open.append(entries.count - 1) }
  }

  /// Ends the process's operation and returns its index. `words` says what the line says of it, `fits` whether that was
  /// called, and `input` stands in for a missing call.
  mutating func end(
    by process: Int?, line: Int, kind: JepsenEvent.Kind, words: @autoclosure () -> Text,
    fits: (Input) -> Bool, input: () throws(HistoryFileError) -> Input
  ) throws(HistoryFileError) -> Int {
    time = max(time + 1, line)
    let previous = process.flatMap { latest[$0] }
    let index: Int
    if let process, let previous, entries[previous.index].kind == .invoke {
      index = previous.index
      guard !isStrict || fits(entries[index].input) else {
        throw HistoryFileError(
          file: file, line: line,
          problem: .endOfAnother(
            client: process, ended: words(), called: describe(entries[index].input), callLine: previous.line))
      }
    } else if process == nil, let position = unnamed.open.firstIndex(where: { fits(entries[$0].input) }) {
      index = unnamed.open.remove(at: position)
      // It may instead complete a later call with the same arguments, which leaves the earlier one open.
      for other in unnamed.open where fits(entries[other].input) { entries[other].call = entries[index].call }
    } else if isStrict {
      throw HistoryFileError(
        file: file, line: line, problem: .returnWithoutCall(client: process ?? 0, operation: words()))
    } else {
      // The earliest possible call, so that no violation rests on a guessed time.
      let call = previous.map { (entries[$0.index].return ?? entries[$0.index].id) + 1 } ?? 0
      index = entries.count
      try add(Entry(id: time, client: process ?? newClient(), call: call, input: input()), line: line)
    }
    entries[index].kind = kind
    if kind != .info { entries[index].return = time }
    return index
  }

  /// Hands over the operations. Clients without a process get the first numbers that no process has.
  mutating func finish() -> [Entry] {
    let numbers = Array((0...).lazy.filter { [latest] in latest[$0] == nil }.prefix(unnamed.count))
    for index in entries.indices where entries[index].client < .min + numbers.count {
      entries[index].client = numbers[entries[index].client - .min]
    }
    defer { entries = [] }
    return entries
  }

  private mutating func newClient() -> Int {
    defer { unnamed.count += 1 }
    return .min + unnamed.count
  }

  private mutating func add(_ entry: Entry, line: Int) throws(HistoryFileError) {
    if let earlier = latest.updateValue((entries.count, line), forKey: entry.client),
      entries[earlier.index].return == nil
    {
      let isOpen = entries[earlier.index].kind == .invoke
      if isOpen || isStrict {
        let (now, then) = (describe(entry.input), describe(entries[earlier.index].input))
        throw HistoryFileError(
          file: file, line: line,
          problem: isOpen
            ? .callWhileOpen(client: entry.client, operation: now, earlier: then, earlierLine: earlier.line)
            : .callAfterUnknown(
              client: entry.client, operation: now, earlier: then, earlierLine: earlier.line))
      }
      entries[earlier.index].return = entry.call
    }
    entries.append(entry)
  }
}

/// The lines of a text with their numbers, counted from 1, without what ends them.
func numberedLines(of text: String) -> some Sequence<(number: Int, line: Substring)> {
  text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
    .enumerated().lazy.map { (number: $0.offset + 1, line: $0.element) }
}

/// What an error says was found: the text in quotes, or its beginning.
func found(_ text: some StringProtocol) -> Text {
  text.isEmpty ? "nothing" : text.count > 60 ? "\"\(text.prefix(60))…\"" : "\"\(text)\""
}
