import Diagnosis
import TerminalOutput

/// All nodes' logs side by side, as in Figure 8 of the Raft paper: one row for the nodes that agree, and each entry's term in its cell.
struct LogTable {
  let picture: RunPicture
  let columns: Int

  private static let maxEntries: Int = 16
  /// The columns for a node's name before the cells, and for its role after them.
  private static let margins: Int = 46

  /// The table after an event; empty if no node has a log.
  func lines(after event: Int) -> [StoryLine] {
    let states = NodeStates(picture, after: event + 1)
    let nodes = 1...max(1, picture.facts.nodeCount)
    let logs = nodes.map { picture.contents(of: $0, after: event).log }
    // A program may claim any index, and no claim may trap.
    let plausible = logs.filter { !$0.terms.isEmpty && (1..<1 << 40).contains($0.first) }
    guard let last = plausible.map({ $0.first + $0.terms.count - 1 }).max() else { return [] }
    let width = 2 + max("\(last)".count, "\(plausible.flatMap(\.terms).max() ?? 0)".count)
    let count = max(1, min(Self.maxEntries, (columns - Self.margins) / width))
    let end = min(last, max(count, min(last, picture.violation.index ?? last) + count / 2))
    let indices = max(1, end - count + 1)...end
    func cell(_ text: String) -> String { text.rightAligned(inColumns: width) }
    let header = indices.map { cell($0 == picture.violation.index ? "▾\($0) " : "\($0) ") }.joined()
    let hasSnapshot = nodes.contains { states[$0]?.status["snapshot"] ?? "0" != "0" }
    let legend =
      (hasSnapshot ? Text("terms; * committed, s in the snapshot") : Text("reported terms; * committed"))
      .localized
    let rows = zip(nodes, logs).map { node, log -> (name: String, text: String) in
      let status = states[node]?.status ?? [:]
      let (commit, snapshot) = (Int(status["commit"] ?? "") ?? 0, Int(status["snapshot"] ?? "") ?? 0)
      let cells = indices.map { index in
        guard index > snapshot else { return cell("s ") }
        guard log.terms.indices.contains(index &- log.first) else { return cell("· ") }
        return cell("\(log.terms[index - log.first])" + (index <= commit ? "*" : " "))
      }
      let role: Text =
        states[node]?.isUp == true ? RaftDescriptions.roleAndTerm(in: status) : states.words(node)
      return ("n\(node)", cells.joined() + "  " + role.localized)
    }.grouped(by: \.text).map { (name: $0.map(\.name).joined(separator: ","), text: $0[0].text) }
    let nameWidth = rows.map { $0.name.count + 1 }.reduce(7, max)
    return [
      .verbatim(
        Screen.pad("index", nameWidth) + header + (end < last ? "… " : "  ") + legend, columns: columns, .bold
      )
    ]
      + rows.map { .verbatim(Screen.pad(verbatim: $0.name, nameWidth) + $0.text, columns: columns) }
  }
}
