import Diagnosis
import LabKit
import Localization

/// What each event means in Raft, and which events wrote and committed the entry that a failure is about.
extension RunPicture {
  /// Returns the events in which a node discarded entries.
  mutating func addRaftMeanings(logs: [LogReport]) -> Set<Int> {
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
      if event.installsSnapshot { meaning.consequences.insert("installs a snapshot", at: 0) }
      events[event.id].meaning = meaning
    }
    if facts.kind != .progress {
      violation.index = facts.subjects?.first { $0.kind == .entry }.flatMap { Int($0.name) }
    }
    noteEntryThatSenderLacks()
    followEntry()
    followLeadership()
    return truncations
  }

  private mutating func followEntry() {
    guard let index = violation.index else { return }
    let commits = events.filter { event in
      event.numbers(of: "commit").map { $0.before < index && $0.after >= index } ?? false
    }
    if let first = commits.first {
      events[first.id].meaning?.clues.insert(.subjectDecision)
      noteCommitOfEarlierTerm(in: first)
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

  /// A leader must not commit up to an entry of an earlier term (Figure 8), unless every node is known to have it.
  private mutating func noteCommitOfEarlierTerm(in event: Event) {
    let status = NodeStates(self, after: event.id + 1)[event.node]?.status ?? [:]
    guard status["role"] == "leader", let term = Int(status["term"] ?? ""),
      let commit = event.numbers(of: "commit")
    else { return }
    let terms = (1...facts.nodeCount).map { node -> Int? in
      contents(of: node, after: event.id).log.term(at: commit.after)
    }
    guard let entryTerm = terms[event.node - 1], entryTerm < term, terms.contains(where: { $0 != entryTerm })
    else {
      return
    }
    events[event.id].meaning?.isWrong = true
    events[event.id].notes.append("The leader of term \(term) commits up to an entry of term \(entryTerm).")
  }

  /// Marks the first handler in which a node stores an entry at an index where the message's sender has no such entry.
  private mutating func noteEntryThatSenderLacks() {
    var logs: [Int: LogEdit] = [:]
    var roles = nodesAtStart.reduce(into: [Int: String]()) { $0[$1.node] = $1.status["role"] }
    // By event, its node's log afterwards.
    var sent: [Int: LogEdit] = [:]
    for event in events {
      let old = logs[event.node] ?? contents(of: event.node, after: -1).log
      var new = old
      if let edit = event.logEdit { new.apply(edit) }
      logs[event.node] = new
      if !event.sends.isEmpty { sent[event.id] = new }
      if let role = event.change(of: "role") { roles[event.node] = role.after }
      // A leader appends what is forwarded to it.
      guard let edit = event.logEdit, let term = edit.terms.last, (1..<1 << 40).contains(edit.first),
        roles[event.node] != "leader", !event.installsSnapshot, let from = event.from,
        let log = sender(of: event.id).flatMap({ sent[$0] })
      else { continue }
      let index = edit.first + edit.terms.count - 1
      guard !log.terms.isEmpty, index >= log.first, log.term(at: index) != term, old.term(at: index) != term
      else { continue }
      events[event.id].meaning?.isWrong = true
      events[event.id].notes.append("n\(from) had no entry of term \(term) at index \(index).")
      return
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

extension RunPicture.LogEdit {
  fileprivate func term(at index: Int) -> Int? {
    terms.indices.contains(index &- first) ? terms[index - first] : nil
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
