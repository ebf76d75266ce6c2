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
      if truncations.contains(event.id) || event.kind != .start && event.change(of: "role")?.after == "leader"
      {
        meaning.clues.insert(.turningPoint)
      }
      if event.installsSnapshot {
        meaning.consequences.insert("installs a snapshot", at: 0)
        if facts.blamedNodes?.first == event.node, facts.kind == .safety {
          meaning.clues.formUnion([.subjectDecision, .turningPoint])
        }
      }
      if event.boot ?? 1 > 1 { events[event.id].notes += event.changes.compactMap(Self.loss) }
      events[event.id].meaning = meaning
    }
    violation.index = facts.subjects?.first { $0.kind == .entry }.flatMap { Int($0.name) }
    if facts.kind != .progress { followEntry() }
    followLeadership()
    citeSteps()
  }

  private static func loss(_ change: Change) -> Text? {
    let values = [change.before, change.after].map { $0 == "none" ? "none" : Text(verbatim: $0) }
    let names: [String: Text] = ["last": "the last index", "term": "the term", "vote": "the vote"]
    return names[change.field].map { "Before the crash, \($0) was \(values[0]); now it is \(values[1])." }
  }

  private mutating func followEntry() {
    guard let index = violation.index else { return }
    let commits = events.filter { event in
      event.numbers(of: "commit").map { $0.before < index && $0.after >= index } ?? false
    }
    if let first = commits.first {
      events[first.id].meaning?.clues.insert(.subjectDecision)
    }
    if let own = commits.last(where: { facts.concernedNodes.contains($0.node) }) {
      events[own.id].meaning?.clues.insert(.subjectWrite)
    }
    for event in events {
      guard let edit = event.logEdit, edit.first <= index, index &- edit.first < edit.terms.count else {
        continue
      }
      events[event.id].meaning?.clues.insert(.subjectWrite)
    }
  }

  /// A wrong reply depends on who led at the time.
  private mutating func followLeadership() {
    guard let last = violation.failingEvent, events[last].effects.contains(where: { $0.kind == .reply }),
      let election = events[...last].last(where: { $0.change(of: "role")?.after == "leader" })
    else { return }
    events[election.id].meaning?.clues.insert(.subjectDecision)
  }
}

extension RunPicture.Event {
  func change(of field: String) -> RunPicture.Change? { changes.first { $0.field == field } }

  fileprivate func numbers(of field: String) -> (before: Int, after: Int)? {
    change(of: field).map { (Int($0.before) ?? 0, Int($0.after) ?? 0) }
  }

  var installsSnapshot: Bool {
    kind == .receive
      && effects.compactMap(\.body).contains {
        if case .restored = try? RaftOutput(wireBytes: $0) { true } else { false }
      }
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
    if let snapshot = change(of: "snapshot") {
      parts.append(snapshot.after == "0" ? "it has no snapshot" : "its snapshot ends at \(snapshot.after)")
    }
    if let members = change(of: "members"), members.before.contains(where: \.isNumber) {
      parts.append("members \(members.after)")
    }
    return parts
  }
}
