import Checkers
import Foundation
import Histories
import Platform
import Stories
import TerminalOutput

extension CheckHistoryCommand {
  func read(_ file: String) throws -> RecordedHistory {
    let history = try stream(file)
    guard history.model == .bank || totalAmount == nil && !allowNegativeBalances else {
      throw UsageError(
        "\(file) is not a bank history, so --total-amount and --allow-negative-balances do not apply")
    }
    guard history.model == .bank || accounts == nil else {
      throw UsageError("\(file) is not a bank history, so --accounts does not apply")
    }
    guard history.model == .counter || !finalReads else {
      throw UsageError("\(file) is not a counter history, so --final-reads does not apply")
    }
    if case .workload = history, let consistency,
      consistency != .linearizable || ![.setFull, .mutex].contains(history.model)
    {
      throw UsageError(
        "\(file) is checked as Jepsen's \(history.model) workload, so --consistency \(consistency.rawValue) does not apply"
      )
    }
    guard isolation == nil || history.model.hasTransactions else {
      throw UsageError("\(file) has no transactions, so --isolation does not apply. Use --consistency")
    }
    guard let initial else { return history }
    guard let started = history.starting(at: initial) else {
      throw UsageError("\(file) has no registers, so --initial does not apply")
    }
    return started
  }

  private func stream(_ file: String) throws -> RecordedHistory {
    guard let handle = FileHandle(forReadingAtPath: file) else {
      throw UsageError(
        "cannot read \(file): the file does not exist, or you do not have permission to read it")
    }
    var hasFailed = false
    let history = Result {
      try RecordedHistory(named: file, format: format, model: model) {
        do { return Array(try handle.read(upToCount: 65_536) ?? Data()) } catch {
          hasFailed = true
          return []
        }
      }
    }
    guard !hasFailed else {
      throw UsageError("cannot read \(file): it is a folder, or the disk reported an error")
    }
    return try history.get()
  }

  func verdict(on history: RecordedHistory) -> Verdict {
    guard case .workload(let workload) = history else {
      return isolation?.check(history) ?? history.check(consistency ?? .linearizable)
    }
    return workload.check(
      bank: BankChecker(
        total: totalAmount, accounts: accounts?.names, allowsNegativeBalances: allowNegativeBalances),
      allowsStaleReads: consistency == nil, onlyFinalReads: finalReads)
  }

  /// Explains an illegal counter history that Maelstrom would accept.
  func suggestFinalReads(for history: RecordedHistory, from file: String) {
    guard history.model == .counter, case .workload(let workload) = history,
      workload.check(onlyFinalReads: true) == .holds
    else { return }
    Screen.note(
      Screen.harmless(
        "\(file): the final reads are correct. Maelstrom checks only those, but this file does not mark them. For the same check, add --final-reads."
      ))
  }

  /// The names of the weaker guarantees that an illegal history keeps.
  func weakerGuarantees(of history: RecordedHistory) -> [String] {
    let consistency = consistency ?? .linearizable
    guard history.model.hasTransactions, let level = isolation?.weaker ?? consistency.isolationLevel else {
      return history.kept(after: consistency).map(\.rawValue)
    }
    return history.levels(below: level).map(\.name)
  }

  func draw(_ verdict: Verdict, on history: RecordedHistory, from file: String) throws {
    guard let html else { return }
    guard case .violated(let violation) = verdict else {
      return Screen.note("there is no violation to draw, so \(html) was not written")
    }
    try OutputFile(html, kind: .page, option: "--html").write(
      HistoryPage.html(of: violation, named: history.operations(namedIn: violation), file: file))
  }
}
