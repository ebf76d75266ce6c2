import Checkers
import Foundation
import Histories
import Reports

extension CheckHistoryCommand {
  func read(_ file: String) throws -> RecordedHistory {
    guard let data = FileManager.default.contents(atPath: file) else {
      throw UsageError(
        "cannot read \(file): the file does not exist, or you do not have permission to read it")
    }
    // PowerShell redirects output as UTF-16.
    let isUTF16 = data.starts(with: [0xFF, 0xFE]) || data.starts(with: [0xFE, 0xFF])
    guard let text = String(data: data, encoding: isUTF16 ? .utf16 : .utf8) else {
      throw UsageError("cannot read \(file): it is not UTF-8 text")
    }
    let isJSON = ["json", "jsonl"].contains(URL(fileURLWithPath: file).pathExtension.lowercased())
    let isBlank = text.utf8.allSatisfy { $0 <= 0x20 }
    let history = try RecordedHistory(
      text, named: file, format: format ?? (isJSON && isBlank ? .json : nil), model: model)
    guard isolation == nil || history.model.hasTransactions else {
      throw UsageError("\(file) has no transactions, so --isolation does not apply. Use --consistency")
    }
    guard let initial else { return history }
    guard let started = history.starting(at: initial) else {
      throw UsageError("\(file) has no registers, so --initial does not apply")
    }
    return started
  }

  func verdict(on history: RecordedHistory) -> Verdict {
    isolation.map(history.check(isolation:)) ?? history.check(consistency)
  }

  /// The names of the weaker guarantees that an illegal history keeps.
  func weakerGuarantees(of history: RecordedHistory) -> [String] {
    guard history.model.hasTransactions, let level = isolation ?? consistency.isolationLevel else {
      return history.kept(after: consistency).map(\.rawValue)
    }
    return history.levels(below: level).map(\.name)
  }

  func draw(_ verdict: Verdict, on history: RecordedHistory, from file: String) throws {
    guard let html else { return }
    guard case .violated(let violation) = verdict else {
      return Screen.note("there is no violation to draw, so \(html) was not written")
    }
    try OutputFile(html, option: "--html").write(
      HistoryPage.html(of: violation, named: history.operations(namedIn: violation), file: file))
  }
}
