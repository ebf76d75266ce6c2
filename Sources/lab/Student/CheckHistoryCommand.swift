import ArgumentParser
import Checkers
import Foundation
import Histories
import Platform
import TerminalOutput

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

      Each of the first three implies all below it. causal does not imply the last two, because they require one \
      order of writes for all clients.

      Jepsen's bank, set, set-full, counter and mutex workloads have the meaning of Jepsen's own checkers.

      It reads Jepsen's history.edn, history.txt and jepsen.log, elle-cli's JSON, and lab's own JSON lines. The \
      format and the model are detected from the content. See: lab read history-format
      """)

  @Argument(help: ArgumentHelp("The history files, one history per file.", valueName: "file")) var files:
    [String]
  @Option(help: "The kind of object that the clients used. By default, the one that the file shows.")
  var model: HistoryModel?
  @Option(help: "The guarantee to check. By default, linearizable.") var consistency: Consistency?
  @Option(
    help: ArgumentHelp(
      "The isolation level to check transactions for, also by Elle's other names. By default, strict-serializable.",
      valueName: "level"))
  var isolation: NamedIsolation?
  @Option(
    help: ArgumentHelp("The number that each register holds at first. By default, none.", valueName: "number")
  ) var initial: Int?
  @Option(
    help: ArgumentHelp(
      "The sum of a bank's accounts. By default, the one that most reads show.", valueName: "number"))
  var totalAmount: Int?
  @Option(
    help: ArgumentHelp(
      "A bank's accounts, such as 0,1,2. By default, those of the first read and the transfers.",
      valueName: "names"),
    transform: { text in
      guard let accounts = AccountList(text) else {
        throw ValidationError("Name each account once, with commas between them, such as 0,1,2.")
      }
      return accounts
    })
  var accounts: AccountList?
  @Flag(help: "Let a bank's accounts be overdrawn.") var allowNegativeBalances = false
  @Flag(help: "Check only a counter's final reads, as Maelstrom does, in a file that does not mark them.")
  var finalReads: Bool = false
  @Option(help: ArgumentHelp("Draw an illegal history in this HTML file.", valueName: "file")) var html:
    String?
  @Option(help: "The file format. By default, the one that the file shows.")
  var format: HistoryFormat?
  @Flag(help: "Append a tab and the checking time in nanoseconds, excluding parsing.") var time = false

  func run() throws {
    if let html {
      guard files.count == 1 else { throw UsageError("--html draws one history. Name one file") }
      _ = try OutputFile(html, kind: .page, option: "--html")
    }
    var verdicts: [Verdict] = []
    var isAnyUnreadable = false
    for file in files {
      let history: RecordedHistory
      do { history = try read(file) } catch let error as any CustomStringConvertible & Error {
        // One bad file does not keep the others from being judged.
        isAnyUnreadable = true
        Screen.complain(Screen.harmless(Text(describing: error)))
        continue
      }
      var verdict = Verdict.holds
      let duration = ContinuousClock().measure { verdict = self.verdict(on: history) }
      verdicts.append(verdict)
      let nanoseconds =
        duration.components.seconds * 1_000_000_000 + duration.components.attoseconds / 1_000_000_000
      let line = "\(file)\t\(word(for: verdict, of: file))" + (time ? "\t\(nanoseconds)" : "")
      try Screen.write(line + "\n", to: .output)
      try draw(verdict, on: history, from: file)
      guard case .violated = verdict else { continue }
      suggestFinalReads(for: history, from: file)
      let kept = weakerGuarantees(of: history)
      if !kept.isEmpty {
        Screen.note(Screen.harmless("\(file): weaker guarantees that hold: \(list(verbatim: kept))"))
      }
    }
    if isAnyUnreadable { throw ExitCodes.usage }
    if verdicts.contains(where: { if case .violated = $0 { true } else { false } }) { throw ExitCodes.failed }
    if verdicts.contains(where: { $0 != .holds }) { throw ExitCodes.undecided }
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

extension HistoryModel: ExpressibleByArgument {
  /// Also accepts elle-cli's name for a register.
  public init?(argument: String) { self.init(rawValue: argument == "cas-register" ? "register" : argument) }
}

extension HistoryFormat: ExpressibleByArgument {}

extension Consistency: ExpressibleByArgument {}

extension NamedIsolation: ExpressibleByArgument {
  public static var allValueStrings: [String] { all.map(\.name) }

  public init?(argument: String) { self.init(name: argument) }
}
