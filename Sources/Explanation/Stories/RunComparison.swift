import Diagnosis
import LabKit
import TerminalOutput

/// A failing run beside one that keeps the promise, from where they part.
///
/// It lists the events that concern the failure, and then the fields in which the two runs end up differing.
public struct RunComparison: Sendable {
  public let failing: RunPicture
  public let passing: RunPicture
  /// The message that fares as on an ordinary link in the passing run, if that is the difference.
  public let message: LinkMessage?
  private static let mostLines = 20
  private static let maxFields: Int = 5
  private static let graceMicroseconds: Int = 50_000

  public init(failing: RunPicture, passing: RunPicture, message: LinkMessage? = nil) {
    self.failing = failing
    self.passing = passing
    self.message = message
  }

  /// What is missing in the run that keeps the promise: "n2 is down, at 131 ms".
  public var difference: Text {
    if let message, let sent = sent(message) {
      let fate: Text =
        sent.fate == .lost ? "the loss" : sent.fate == .duplicated ? "the duplicate" : "the delay"
      return
        """
        \(fate) of \(sent.label) from n\(message.from) to n\(message.to), sent at \
        \(Milliseconds.words(sent.sentMicroseconds))
        """
    }
    let others = Set(passing.faults.map(Key.init))
    guard let fault = failing.faults.first(where: { $0.isProbe != true && !others.contains(Key($0)) }) else {
      return "one of the faults"
    }
    return
      "this fault, at \(Milliseconds.words(fault.startMicroseconds)): \(fault.story(nodeCount: failing.facts.nodeCount))"
  }

  private struct Key: Hashable {
    let kind: RunPicture.FaultSpan.Kind
    let node: Int?
    let links: [RunPicture.FaultSpan.Link]
    let start: Int

    init(_ fault: RunPicture.FaultSpan) {
      (kind, node, links, start) = (fault.kind, fault.node, fault.links, fault.startMicroseconds)
    }
  }

  private func sent(_ message: LinkMessage) -> RunPicture.Message? {
    failing.messages.first {
      $0.from == message.from && $0.to == message.to && $0.number == message.number
    }
  }

  // MARK: Lines

  /// - Parameter columns: how wide a line may be.
  public func lines(columns: Int) -> [StoryLine] {
    var lines = StoryLine.wrapped(
      "The nearest passing run is the same without \(difference).", columns: columns,
      atMost: 3, .bold)
    let (left, right) = (told(failing), told(passing))
    let common = zip(left, right).prefix { $0.key == $1.key }.count
    if common > 0 {
      let last = left[common - 1]
      lines += StoryLine.wrapped(
        "Both runs are the same up to: " + Self.numbered(last.brief, last.number), columns: columns, atMost: 2
      )
    }
    lines.append(StoryLine())
    // What both runs do alike explains no difference.
    let rows = Self.rows(Array(left[common...].prefix(200)), Array(right[common...].prefix(200))).filter {
      $0.left != $0.right
    }
    let sides = SideBySide(columns: columns)
    if let sides { lines.append(sides.row("fails", "passes", .grey)) }
    var (told, room) = (0, Self.mostLines)
    for row in rows {
      // Only the failing run can be asked about, so only its events have numbers.
      let numbered = row.left.map { Self.numbered($0, row.number) }
      let text = self.lines(of: (numbered, row.right), sides, columns: columns)
      guard text.count <= room else { break }
      lines += text
      (told, room) = (told + 1, room - text.count)
    }
    if rows.count > told { lines.append(StoryLine("  … and \(rows.count - told) more", .grey)) }
    lines += differingFields(sides, columns: columns)
    lines += StoryLine.wrapped(
      "✘ " + failing.facts.headline + ": " + failing.facts.evidence, columns: columns,
      indent: "  ",
      atMost: 2, .red)
    return lines
  }

  private static func numbered(_ text: Text, _ number: Int?) -> Text {
    number.map { Text(verbatim: "@\($0) ") + text } ?? text
  }

  private func lines(of row: (left: Text?, right: Text?), _ sides: SideBySide?, columns: Int)
    -> [StoryLine]
  {
    if let sides { return sides.rows(row.left ?? "", row.right ?? "", atMost: 3) }
    if row.left == nil || row.right == nil {
      let mark: Text = row.left != nil ? "fails: " : "holds: "
      return StoryLine.wrapped(
        mark + (row.left ?? row.right ?? ""), columns: columns, indent: "       ", atMost: 2)
    }
    return lines(of: (row.left, nil), nil, columns: columns)
      + lines(of: (nil, row.right), nil, columns: columns)
  }

  /// The fields of the wrong node that differ at the time of the violation, those of a subject first.
  private func differingFields(_ sides: SideBySide?, columns: Int) -> [StoryLine] {
    guard !failing.events.isEmpty else { return [] }
    let end = RunEnd(failing)
    guard let node = end.suspects.first, let left = end.fields[node],
      let moment = passing.events.last(where: { $0.timeMicroseconds <= end.microseconds })
    else { return [] }
    let right = passing.contents(of: node, after: moment.id).fields
    let all = left.changes(to: right).filter { failing.noise?.contains($0) != true }
    func rank(_ change: ValueChange) -> Int {
      change.path.keys.contains(where: failing.mentionsSubject) ? 0 : change.path.keys.count
    }
    let rows = all.sorted { rank($0) < rank($1) }.grouped(by: \.path.fieldNames).prefix(Self.maxFields)
      .flatMap { alike in
        let texts = [alike[0].before, alike[0].after].map {
          Text(
            verbatim: FieldSummary.abbreviated(
              "\(alike[0].path.text): \($0?.text(columns: columns / 2) ?? "–")"))
        }
        return lines(of: (texts[0], texts[1]), sides, columns: columns).prefix(2)
      }
    guard !rows.isEmpty, !right.children.isEmpty else { return [] }
    return [StoryLine("Where n\(node) differs at \(end.microseconds / 1_000) ms:", .bold)] + rows
  }

  /// `number` is that of the left event.
  private typealias Row = (left: Text?, right: Text?, number: Int?)

  private struct Told {
    let number: Int
    let key: String
    let text: Text
    /// Without what messages carry.
    let brief: Text
  }

  private func told(_ picture: RunPicture) -> [Told] {
    let hasSubject = failing.events.contains { !failing.subjectChanges(of: $0).isEmpty }
    let important = Set(
      (failing.ranking ?? []).prefix(6).map {
        [failing.events[$0].timeMicroseconds, failing.events[$0].node]
      })
    // Once the failing run has ended, the other one only moves on to new work.
    let end = failing.endMicroseconds + Self.graceMicroseconds
    return picture.events.prefix { $0.timeMicroseconds <= end }.compactMap { event in
      let changes = failing.subjectChanges(of: event).filter { failing.noise?.contains($0) != true }
      let isChange = hasSubject ? !changes.isEmpty : !event.changes.isEmpty || event.logChange != nil
      guard
        isChange || event.kind == .crash || event.kind == .start
          || important.contains([event.timeMicroseconds, event.node])
      else { return nil }
      let fields = changes.isEmpty ? "" : "; " + FieldSummary.text(of: changes, columns: 70)
      let reply: Text = event.effects.first { $0.kind == .reply }?.briefWords.map { " → \($0)" } ?? ""
      let text: Text = "\(event.milliseconds) ms  \(event.story)\(reply)\(fields)"
      return Told(
        number: event.number, key: "\(event.timeMicroseconds) \(event.kind) \(text.values)", text: text,
        brief: "\(event.milliseconds) ms  \(event.briefStory)\(reply)\(fields)")
    }
  }

  /// What one has and the other has not stands alone in its row.
  private static func rows(_ left: [Told], _ right: [Told]) -> [Row] {
    let changes = right.map(\.key).difference(from: left.map(\.key))
    let gone = Set(
      changes.removals.map { change in if case .remove(let place, _, _) = change { place } else { -1 } })
    let new = Set(
      changes.insertions.map { change in if case .insert(let place, _, _) = change { place } else { -1 } })
    var rows: [Row] = []
    var (first, second) = (0, 0)
    while first < left.count || second < right.count {
      let (isGone, isNew) = (gone.contains(first), new.contains(second))
      if isGone && isNew {
        // Two that differ in what a message carries alone are told with that.
        let isAlike = left[first].brief == right[second].brief
        rows.append(
          isAlike
            ? (left[first].text, right[second].text, left[first].number)
            : (left[first].brief, right[second].brief, left[first].number))
        (first, second) = (first + 1, second + 1)
      } else if isGone {
        rows.append((left[first].brief, nil, left[first].number))
        first += 1
      } else if isNew {
        rows.append((nil, right[second].brief, nil))
        second += 1
      } else {
        guard first < left.count, second < right.count else { break }
        rows.append((left[first].brief, right[second].brief, left[first].number))
        (first, second) = (first + 1, second + 1)
      }
    }
    return rows
  }
}
