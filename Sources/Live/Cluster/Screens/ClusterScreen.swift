import Checkers
import Foundation
import TerminalOutput

/// A live cluster on the terminal.
package enum ClusterScreen {
  package static func lines(of state: ClusterState) -> [String] {
    var lines = state.nodes.map { node in
      var line = "  \(Screen.pad(verbatim: node.name, 4)) "
      if let service = node.service { line += Screen.pad(verbatim: service, 11) }
      line += Screen.pad(verbatim: node.port.map { "localhost:\($0)" } ?? "", 16)
      guard node.process != "down" else {
        return line + Screen.paint("down", .red).localized
          + (node.trouble.map { ": " + Screen.harmless($0.localized) } ?? "")
      }
      line += Screen.pad(node.process == "paused" ? "paused" : "process \(node.pid ?? 0)", 16)
      if let role = node.role {
        let word = Screen.pad(Text(template: role), 11)
        line += role == "leader" ? Screen.paint(verbatim: word, .green) : word
      }
      let shown = node.role == nil ? node.fields.keys.sorted() : ["term", "commit", "last"]
      return line + shown.map { "\($0) \(node.fields[$0] ?? 0)" }.joined(separator: ", ")
    }
    if !state.groups.isEmpty {
      let groups = state.groups.map { $0.map(String.init).joined(separator: ",") }.joined(separator: " | ")
      lines.append(Text("\ncut into \(groups)").localized)
    }
    for link in state.links where link.from < link.to {
      let delay: [Text] = link.delayMilliseconds == 0 ? [] : ["\(link.delayMilliseconds) ms slower"]
      let loss: [Text] = link.lossPercent == 0 ? [] : ["\(link.lossPercent) of 100 messages lost"]
      lines.append("n\(link.from)-n\(link.to): " + (delay + loss).joined(by: ", ").localized)
    }
    return lines + ["\n" + Screen.harmless(state.history.text.localized)]
  }

  package static func line(of event: Chronicle.Event) -> String {
    let text = Screen.harmless(event.text.localized)
    return "\(time(Int(event.milliseconds)))  "
      + (event.kind == .trouble ? Screen.paint(verbatim: text, .red) : text)
  }

  /// A time since the beginning, as wide as others.
  package static func time(_ milliseconds: Int) -> String {
    Screen.seconds(milliseconds).rightAligned(inColumns: 9)
  }

  package static func lines(of report: ChaosRun.Report) -> [String] {
    let share = report.calls == 0 ? 0 : Double(report.answered) / Double(report.calls) * 100
    let latencies = zip(["50", "99", "99.9", nil], report.latencyMilliseconds).map {
      percent, latency -> Text in
      let time = String(format: "%.1f", latency)
      return percent.map { "\($0) % within \(time) ms" } ?? "all within \(time) ms"
    }
    var lines = ["", Text("after each fault a client was answered again:").localized]
    for recovery in report.recoveries {
      let time: Text = recovery.answeredAfterMilliseconds.map { "after \($0) ms" } ?? "never"
      lines.append(
        "\(Self.time(recovery.beginMilliseconds))  \(Screen.pad(recovery.fault.text, 28)) \(time.localized)")
      lines += recovery.changes.map { change in
        Screen.paint(
          verbatim: "\(Self.time(recovery.beginMilliseconds + change.afterMilliseconds))    ", .grey)
          + Screen.harmlessLine(change.words.localized, columns: 100)
      }
    }
    let calls: Text = "\(report.calls) calls, \(String(format: "%.2f", share)) % answered; "
    lines += ["", (calls + latencies.joined(by: ", ")).localized]
    switch report.verdict {
    case .holds: lines.append(Screen.paint("The client history passed the check", .green).localized)
    case .violated(let violation):
      lines.append(Screen.paint(verbatim: Screen.harmlessLine(violation.text.localized, columns: 600), .red))
    case .undecided(let reason): lines.append(Text("Undecided: \(reason)").localized)
    }
    return lines
  }
}
