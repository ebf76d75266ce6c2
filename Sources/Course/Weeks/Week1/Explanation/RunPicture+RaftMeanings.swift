import Diagnosis
import LabKit
import Localization

/// What each event means in Raft, and which events wrote and committed the entry that a failure is about.
extension RunPicture {
  mutating func addRaftMeanings(logs: [LogReport]) {
    var shown: [Int: ShownLog] = [:]
    var truncations: Set<Int> = []
    for log in logs {
      let change = shown[log.node, default: ShownLog()].change(from: log.first, log.marks)
      guard let event = log.event else { continue }
      events[event].logChange = change.text
      if change.dropsEntries { truncations.insert(event) }
    }
    for event in events {
      var meaning = EventMeaning()
      meaning.consequences = event.consequences
      let isTruncation = truncations.contains(event.id)
      meaning.weight = isTruncation ? .loss : weight(of: event)
      meaning.points = isTruncation ? 34 : event.points
      meaning.replacesState = event.kind == .receive && event.restoresSnapshot
      if meaning.replacesState { meaning.consequences.insert("installs a snapshot", at: 0) }
      events[event.id].meaning = meaning
    }
    followEntry()
    followLeadership()
  }

  private func weight(of event: Event) -> EventMeaning.Weight {
    let hasDecreased = ["commit", "last"].compactMap(event.numbers).contains { $0.after < $0.before }
    if hasDecreased || ["role", "term", "vote", "members"].contains(where: { event.change(of: $0) != nil }) {
      return .turningPoint
    }
    let isOwnCommit = event.change(of: "commit") != nil && facts.concernedNodes.contains(event.node)
    return event.logEdit != nil || isOwnCommit ? .routine : .none
  }

  private mutating func followEntry() {
    guard let index = violation.index else { return }
    let commits = events.filter { event in
      event.numbers(of: "commit").map { $0.before < index && $0.after >= index } ?? false
    }
    if let first = commits.first { events[first.id].meaning?.points += 70 }
    if let own = commits.last(where: { facts.concernedNodes.contains($0.node) }) {
      events[own.id].meaning?.points += 25
    }
    for event in events {
      guard let edit = event.logEdit, edit.first <= index, index &- edit.first < edit.terms.count else {
        continue
      }
      events[event.id].meaning?.points += 22
    }
  }

  /// A wrong reply depends on who led at the time.
  private mutating func followLeadership() {
    guard let last = violation.event, events[last].effects.contains(where: { $0.kind == .reply }),
      let election = events[...last].last(where: { $0.change(of: "role")?.after == "leader" })
    else { return }
    events[election.id].meaning?.points += 60
  }
}

extension RunPicture.Event {
  func change(of field: String) -> RunPicture.Change? { changes.first { $0.field == field } }

  fileprivate func numbers(of field: String) -> (before: Int, after: Int)? {
    change(of: field).map { (Int($0.before) ?? 0, Int($0.after) ?? 0) }
  }

  fileprivate var restoresSnapshot: Bool {
    effects.compactMap(\.body).contains {
      if case .restored = try? RaftOutput(wireBytes: $0) { true } else { false }
    }
  }

  fileprivate var points: Int {
    guard kind != .start else { return 0 }
    if change(of: "role")?.after == "leader" { return 24 }
    return changes.compactMap { ["vote": 14, "members": 14, "commit": 6][$0.field] }.max() ?? 0
  }

  fileprivate var consequences: [Text] {
    guard boot != 1 else { return [] }
    var parts: [Text] = []
    let term = change(of: "term")?.after
    if let role = change(of: "role").map({ RaftDescriptions.name(ofRole: $0.after) }) {
      parts.append(term.map { "becomes \(role) in term \($0)" } ?? "becomes \(role)")
    } else if let term {
      parts.append("term \(term)")
    }
    if let vote = change(of: "vote")?.after, vote != "none" {
      parts.append(vote == "n\(node)" ? "votes for itself" : "votes for \(vote)")
    }
    if let logChange { parts.append("log: \(logChange)") }
    if let commit = numbers(of: "commit") {
      parts.append(
        commit.after > commit.before
          ? "commits up to \(commit.after)" : "commit index \(commit.before) → \(commit.after)")
    }
    if let snapshot = change(of: "snapshot") { parts.append("its snapshot ends at \(snapshot.after)") }
    if let members = change(of: "members"), members.before.contains(where: \.isNumber) {
      parts.append("members \(members.after)")
    }
    return parts
  }
}
