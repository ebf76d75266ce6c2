import LabKit
import Runner

/// A failing run beside one that keeps the promise, from where they part.
///
/// Only what changes a node, and crashes and starts, are told: the rest is alike, or of no account.
public struct RunComparison: Sendable {
  public let failing: RunPicture
  public let passing: RunPicture
  /// The message that fares as on an ordinary link in the passing run, if that is the difference.
  public let message: LinkMessage?
  private static let mostLines = 22

  public init(failing: RunPicture, passing: RunPicture, message: LinkMessage? = nil) {
    self.failing = failing
    self.passing = passing
    self.message = message
  }

  /// What is missing in the run that keeps the promise: "n2 is down, at 131 ms".
  public var difference: String {
    if let message, let sent = sent(message) {
      let fate = sent.fate == .lost ? "the loss" : sent.fate == .duplicated ? "the duplicate" : "the delay"
      return
        "\(fate) of \(sent.label) from n\(message.from) to n\(message.to), sent at "
        + "\(Milliseconds.words(sent.sentMicroseconds))"
    }
    let others = Set(passing.faults.map(Key.init))
    guard let fault = failing.faults.first(where: { $0.isProbe != true && !others.contains(Key($0)) }) else {
      return "one of the faults"
    }
    return "this fault, at \(Milliseconds.words(fault.startMicroseconds)): \(fault.story)"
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
      lines += StoryLine.wrapped("Both runs are the same up to: " + last.brief, columns: columns, atMost: 2)
    }
    lines.append(StoryLine())
    let rows = Self.rows(Array(left[common...].prefix(60)), Array(right[common...].prefix(60)))
    let sides = SideBySide(columns: columns)
    if let sides { lines.append(sides.row("fails", "passes", .grey)) }
    var (told, room) = (0, Self.mostLines)
    for row in rows {
      let text = self.lines(of: row, sides, columns: columns)
      guard text.count <= room else { break }
      lines += text
      (told, room) = (told + 1, room - text.count)
    }
    if rows.count > told { lines.append(StoryLine("  … and \(rows.count - told) more", .grey)) }
    lines += StoryLine.wrapped(
      "✘ " + failing.facts.property.localized + ": " + failing.facts.evidence.localized, columns: columns,
      indent: "  ",
      atMost: 2, .red)
    return lines
  }

  private func lines(of row: (left: String?, right: String?), _ sides: SideBySide?, columns: Int)
    -> [StoryLine]
  {
    let isCommon = row.left == row.right
    if let sides { return sides.rows(row.left ?? "", row.right ?? "", atMost: 3, isCommon ? .grey : nil) }
    if isCommon || row.left == nil || row.right == nil {
      let mark = isCommon ? "both:  " : row.left != nil ? "fails: " : "holds: "
      return StoryLine.wrapped(
        mark + (row.left ?? row.right ?? ""), columns: columns, indent: "       ", atMost: 2)
    }
    return lines(of: (row.left, nil), nil, columns: columns)
      + lines(of: (nil, row.right), nil, columns: columns)
  }

  private struct Told {
    let key: String
    let text: String
    /// Without what messages carry.
    let brief: String
  }

  private func told(_ picture: RunPicture) -> [Told] {
    picture.events.compactMap { event in
      let isTold =
        !event.changes.isEmpty || event.logChange != nil || event.kind == .crash || event.kind == .start
      guard isTold else { return nil }
      return Told(
        key: "\(event.timeMicroseconds) \(event.story)",
        text: "\(event.timeMicroseconds / 1_000) ms  \(event.story)",
        brief: "\(event.timeMicroseconds / 1_000) ms  \(event.briefStory)")
    }
  }

  /// What one has and the other has not stands alone in its row.
  private static func rows(_ left: [Told], _ right: [Told]) -> [(left: String?, right: String?)] {
    let changes = right.map(\.key).difference(from: left.map(\.key))
    let gone = Set(
      changes.removals.map { change in if case .remove(let place, _, _) = change { place } else { -1 } })
    let new = Set(
      changes.insertions.map { change in if case .insert(let place, _, _) = change { place } else { -1 } })
    var rows: [(left: String?, right: String?)] = []
    var (first, second) = (0, 0)
    while first < left.count || second < right.count {
      let (isGone, isNew) = (gone.contains(first), new.contains(second))
      if isGone && isNew {
        // Two that differ in what a message carries alone are told with that.
        let isAlike = left[first].brief == right[second].brief
        rows.append(
          isAlike ? (left[first].text, right[second].text) : (left[first].brief, right[second].brief))
        (first, second) = (first + 1, second + 1)
      } else if isGone {
        rows.append((left[first].brief, nil))
        first += 1
      } else if isNew {
        rows.append((nil, right[second].brief))
        second += 1
      } else {
        guard first < left.count, second < right.count else { break }
        rows.append((left[first].brief, right[second].brief))
        (first, second) = (first + 1, second + 1)
      }
    }
    return rows
  }
}
