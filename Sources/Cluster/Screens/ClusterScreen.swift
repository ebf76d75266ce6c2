import Foundation
import Reports

/// A live cluster on the terminal.
package enum ClusterScreen {
  package static func lines(of state: ClusterState) -> [String] {
    var lines = state.nodes.map { node in
      var line = "  \(Screen.pad(verbatim: node.name, 4)) "
      if let service = node.service { line += Screen.pad(verbatim: service, 11) }
      line += Screen.pad(verbatim: node.port.map { "localhost:\($0)" } ?? "", 16)
      guard node.process != "down" else {
        return line + Screen.paint(verbatim: "down", .red)
          + (node.trouble.map { ": " + Screen.harmless($0) } ?? "")
      }
      line += Screen.pad(verbatim: node.process == "paused" ? "paused" : "process \(node.pid ?? 0)", 16)
      if let role = node.role {
        let word = Screen.pad(verbatim: role, 11)
        line += role == "leader" ? Screen.paint(verbatim: word, .green) : word
      }
      let shown = node.role == nil ? node.fields.keys.sorted() : ["term", "commit", "last"]
      return line + shown.map { "\($0) \(node.fields[$0] ?? 0)" }.joined(separator: ", ")
    }
    if !state.groups.isEmpty {
      lines.append(
        "\ncut into "
          + state.groups.map { $0.map(String.init).joined(separator: ",") }.joined(separator: " | "))
    }
    for link in state.links where link.from < link.to {
      let delay = link.delayMilliseconds == 0 ? [] : ["\(link.delayMilliseconds) ms slower"]
      let loss = link.lossPercent == 0 ? [] : ["\(link.lossPercent) of 100 messages lost"]
      lines.append("n\(link.from)-n\(link.to): " + (delay + loss).joined(separator: ", "))
    }
    return lines + ["\n" + Screen.harmless(state.history.text.english)]
  }

  package static func line(of event: Chronicle.Event) -> String {
    let text = Screen.harmless(event.text)
    return "\(time(Int(event.milliseconds)))  "
      + (event.kind == .trouble ? Screen.paint(verbatim: text, .red) : text)
  }

  /// A time since the beginning, as wide as others.
  package static func time(_ milliseconds: Int) -> String {
    let text = Screen.seconds(milliseconds)
    return String(repeating: " ", count: max(0, 9 - text.count)) + text
  }

  package static func lines(of report: ChaosRun.Report) -> [String] {
    let share = report.calls == 0 ? 0 : Double(report.answered) / Double(report.calls) * 100
    let latencies = zip(["50 %", "99 %", "99.9 %", "all"], report.latencyMilliseconds).map { name, latency in
      "\(name) within \(String(format: "%.1f", latency)) ms"
    }
    var lines = ["", "after each fault a client was answered again:"]
    for recovery in report.recoveries {
      let time = recovery.answeredAfterMilliseconds.map { "after \($0) ms" } ?? "never"
      lines.append(
        "\(Self.time(recovery.beginMilliseconds))  \(Screen.pad(verbatim: "\(recovery.fault)", 28)) \(time)")
      lines += recovery.changes.map { change in
        Screen.paint(
          verbatim: "\(Self.time(recovery.beginMilliseconds + change.afterMilliseconds))    ", .grey)
          + Screen.harmlessLine(change.words, columns: 100)
      }
    }
    lines += [
      "",
      "\(report.calls) calls, \(String(format: "%.2f", share)) % answered; "
        + latencies.joined(separator: ", "),
    ]
    switch report.verdict {
    case .holds: lines.append(Screen.paint(verbatim: "The client history passed the check", .green))
    case .violated(let violation):
      lines.append(Screen.paint(verbatim: Screen.harmlessLine(violation.text.localized, columns: 600), .red))
    case .undecided(let reason): lines.append("Undecided: \(reason.english)")
    }
    return lines
  }
}
