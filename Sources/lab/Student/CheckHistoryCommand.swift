import ArgumentParser
import Checkers
import Foundation
import Histories
import Reports

struct CheckHistoryCommand: ParsableCommand {
  static let configuration = CommandConfiguration(
    commandName: "check-history",
    abstract: "Check recorded histories against a consistency guarantee.",
    discussion: """
      Prints one line per file: its name, a tab, and Ok, Illegal or Undecided. Each violation, and the \
      weaker guarantees that still hold, go to standard error. The exit code is 0 if all files are Ok, 1 \
      if any is Illegal, 5 if any is Undecided and none is Illegal, and 64 if any is not a valid history.

      The guarantees, strongest first:

      linearizable      Each operation takes effect between its call and return.
      sequential        Results fit one total order that keeps each client's order.
      convergent        Causal, and all clients agree on one order of writes.
      causal            A client that sees a write also sees what it depends on.
      read-your-writes  Clients see what they wrote, or something newer.
      monotonic-reads   A client never reads an older value than it read before.

      Formats: etcd (Jepsen's log of a register), kv (one EDN map per line) and json (see lab read \
      history-format). The first two have no timestamps, so each line counts as one microsecond.
      """)

  @Argument(help: ArgumentHelp("The history files, one history per file.", valueName: "file")) var files:
    [String]
  @Option(help: "The kind of object that the clients used.") var model: HistoryModel
  @Option(help: "The guarantee to check.") var consistency = Consistency.linearizable
  @Option(
    help: """
      The file format. By default, json for .json and .jsonl files; otherwise etcd for a register, kv for \
      a key-value store and json for the other models.
      """)
  var format: HistoryFormat?
  @Flag(help: "Append a tab and the checking time in nanoseconds, excluding parsing.") var time = false

  func run() throws {
    var verdicts: [Verdict] = []
    var isAnyUnreadable = false
    for file in files {
      let history: RecordedHistory
      do { history = try read(file) } catch let error as any CustomStringConvertible & Error {
        // One bad file does not keep the others from being judged.
        isAnyUnreadable = true
        Screen.complain(Screen.harmless(error.description))
        continue
      }
      var verdict = Verdict.holds
      let duration = ContinuousClock().measure { verdict = history.check(consistency) }
      verdicts.append(verdict)
      let nanoseconds =
        duration.components.seconds * 1_000_000_000 + duration.components.attoseconds / 1_000_000_000
      let line = "\(file)\t\(word(for: verdict, of: file))" + (time ? "\t\(nanoseconds)" : "")
      try Screen.write(line + "\n", to: .output)
      guard case .violated = verdict else { continue }
      let kept = history.kept(after: consistency).map(\.rawValue)
      if !kept.isEmpty {
        Screen.note(Screen.harmless("\(file): weaker guarantees that hold: \(list(kept))"))
      }
    }
    if isAnyUnreadable { throw ExitCodes.usage }
    if verdicts.contains(where: { if case .violated = $0 { true } else { false } }) { throw ExitCodes.failed }
    if verdicts.contains(where: { $0 != .holds }) { throw ExitCodes.undecided }
  }

  private func read(_ file: String) throws -> RecordedHistory {
    guard let data = FileManager.default.contents(atPath: file) else {
      throw UsageError(
        "cannot read \(file): the file does not exist, or you do not have permission to read it")
    }
    guard let text = String(bytes: data, encoding: .utf8) else {
      throw UsageError("cannot read \(file): it is not UTF-8 text")
    }
    return try RecordedHistory(text, named: file, format: format ?? likelyFormat(of: file), model: model)
  }

  private func likelyFormat(of file: String) -> HistoryFormat {
    let ending = URL(fileURLWithPath: file).pathExtension.lowercased()
    if ["json", "jsonl"].contains(ending) { return .json }
    return switch model {
    case .register: .etcd
    case .keyValue: .keyValue
    case .set, .queue, .log: .json
    }
  }

  /// The verdict in one word; what led to it goes to standard error.
  private func word(for verdict: Verdict, of file: String) -> String {
    switch verdict {
    case .holds:
      return "Ok"
    case .violated(let violation):
      Screen.note(Screen.harmless("\(file): \(violation)"))
      return "Illegal"
    case .undecided(let reason):
      Screen.note(Screen.harmless("\(file): \(reason)"))
      return "Undecided"
    }
  }
}

extension HistoryModel: ExpressibleByArgument {}

extension HistoryFormat: ExpressibleByArgument {}

extension Consistency: ExpressibleByArgument {}
