import Diagnosis
import TerminalOutput

/// The faults of a run as rows of its timeline.
struct FaultRows {
  /// One fault.
  struct Row {
    /// Three times the id of the event that it precedes; two more if it follows that event.
    let position: Int
    /// The id of the fault's own event, which a crash or a pause has.
    let event: Int?
    let line: StoryLine
  }

  private let picture: RunPicture
  private let columns: Int
  private let faults: [InjectedFault]

  init(_ picture: RunPicture, columns: Int) {
    self.picture = picture
    self.columns = columns
    faults = picture.injectedFaults
  }

  /// The faults that no event's own row states.
  var besideEveryEvent: [Row] { faults.filter { !$0.isEvent && !$0.isShownBySender }.map(row) }

  /// The latest faults get a row each, at their place among the events. The others share a row above all events.
  func selection(atMost limit: Int) -> (summary: [StoryLine], rows: [Row]) {
    let listed = faults.suffix(faults.count > limit ? limit - 1 : limit).map(row)
    let others = faults.dropLast(listed.count).grouped(by: \.text).map { alike -> Text in
      let moments = alike.map {
        $0.isEvent || $0.followsEvent ? "@\($0.event + 1)" : "\($0.microseconds / 1_000) ms"
      }
      return alike[0].text + Text(verbatim: " (\(moments.joined(separator: ", ")))")
    }
    guard !others.isEmpty else { return ([], listed) }
    return (
      [.row("Faults not shown below: \(others.joined(by: "; "))", nil, columns: columns, .yellow)], listed
    )
  }

  private func row(of fault: InjectedFault) -> Row {
    var text = fault.text
    let restart = picture.events.dropFirst(fault.event).first {
      $0.kind == .start && $0.node == picture.events[fault.event].node
    }
    if fault.isEvent, picture.events[fault.event].kind == .crash, let restart {
      text = "\(text) (restarts in @\(restart.number), at \(restart.milliseconds) ms)"
    } else if let end = fault.endMicroseconds {
      text = "\(text) (until \(EventLines.tenths(of: end)) ms)"
    }
    let number = fault.isEvent ? "@\(fault.event + 1) " : ""
    let start = Text(verbatim: "  " + number + EventLines.time(fault.microseconds, width: 0))
    return Row(
      position: 3 * fault.event + (fault.followsEvent ? 2 : 0), event: fault.isEvent ? fault.event : nil,
      line: .row(start + text, nil, columns: columns, .yellow))
  }
}
