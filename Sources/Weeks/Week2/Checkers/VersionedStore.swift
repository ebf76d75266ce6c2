import Checkers

/// What a store without a leader promises of the versions of a key (DeCandia and others, "Dynamo", 2007, 4.4 and 4.5;
/// Almeida and others, "Scalable and accurate causality tracking for eventually consistent stores", 2014).
///
/// One write *supersedes* another if its client had read it, or something that superseded it: that is what the context says
/// that it passes on. Writes of which neither supersedes the other are *concurrent*.
public struct VersionedStore: Sendable {
  /// What becomes of concurrent writes.
  public enum Concurrency: Sendable {
    /// Any of them may win.
    case lastWriterWins
    /// All of them stay until a client who has read them writes.
    case siblings
  }

  public var concurrency: Concurrency
  /// How many replicas a key has.
  public var replicas: Int
  /// The membership changes so far.
  package var changes: [MembershipChange] = []

  public init(_ concurrency: Concurrency, replicas: Int) {
    self.concurrency = concurrency
    self.replicas = replicas
  }

  /// Whether the reads of a history are what the store promises. Linear in the reads times the writes.
  public func check(_ history: VersionHistory) -> Verdict {
    let key = KeyHistory(history, replicas: replicas, hasFixedReplicas: changes.isEmpty)
    var losers = Array(repeating: WriteSet(), count: history.writes.count)
    for read in history.reads {
      if let violation = key.invention(in: read) ?? key.repetition(in: read)
        ?? key.impossibleSiblings(in: read)
      {
        return .violated(violation)
      }
      let due = key.writes.indices.filter { key.isDue($0, at: read) }
      if let missed = key.return(of: due, in: read) ?? key.loss(of: due, in: read, concurrency) {
        return .violated(missed.explained(in: history, changes: changes))
      }
      if concurrency == .lastWriterWins, let reversal = key.reversal(of: due, in: read, losers: &losers) {
        return .violated(reversal)
      }
    }
    return .holds
  }
}

/// Writes of one key by their places, a bit each: a write supersedes nearly all before it.
private struct WriteSet {
  private var words: [UInt64] = []

  func contains(_ place: Int) -> Bool {
    place / 64 < words.count && words[place / 64] >> (place % 64) & 1 == 1
  }

  mutating func insert(_ place: Int) {
    while words.count <= place / 64 { words.append(0) }
    words[place / 64] |= 1 << (place % 64)
  }

  mutating func formUnion(_ other: WriteSet) {
    while words.count < other.words.count { words.append(0) }
    for (index, word) in other.words.enumerated() { words[index] |= word }
  }
}

/// A key's history, with what each write supersedes.
private struct KeyHistory {
  let history: VersionHistory
  private let replicas: Int
  /// In a membership change, a new replica may assign a timestamp before it has received the key.
  private let hasFixedReplicas: Bool
  /// By each write, the writes that its client had read, and all that those supersede.
  private var superseded: [WriteSet] = []
  /// By each write, those in whose place it may stand: what it supersedes, and earlier writes of the same client, and those in
  /// whose place these may stand. A store may count the writes of clients.
  private var replaceable: [WriteSet] = []
  /// The writes by their names.
  private let places: [String: Int]

  var writes: [VersionHistory.Write] { history.writes }

  init(_ history: VersionHistory, replicas: Int, hasFixedReplicas: Bool) {
    self.hasFixedReplicas = hasFixedReplicas
    self.history = history
    self.replicas = replicas
    places = Dictionary(
      history.writes.enumerated().map { ($1.name, $0) }, uniquingKeysWith: { first, _ in first })
    for (place, write) in history.writes.enumerated() {
      var known = WriteSet()
      var passed = WriteSet()
      if let earlier = history.writes[..<place].lastIndex(where: { $0.client == write.client }) {
        passed = replaceable[earlier]
        passed.insert(earlier)
      }
      for version in write.context.map({ history.reads[$0].found }) ?? [] {
        // What nobody had called by then is an invention, and judged as one.
        guard let seen = places[version.name], seen < place else { continue }
        known.insert(seen)
        known.formUnion(superseded[seen])
        passed.formUnion(replaceable[seen])
      }
      if let source = write.context.map({ history.reads[$0] }) {
        // A context also covers what the read must have seen and did not list. A deletion may be forgotten, but not undone.
        for seen in (0..<place).reversed() where !known.contains(seen) && isDue(seen, at: source) {
          if writes[seen].value != nil { known.insert(seen) }
          known.formUnion(superseded[seen])
        }
      }
      superseded.append(known)
      passed.formUnion(known)
      replaceable.append(passed)
    }
  }

  /// Whether a read must know of a write: it was acknowledged before, and the two have a replica in common.
  func isDue(_ index: Int, at read: VersionHistory.Read) -> Bool {
    guard let acknowledged = writes[index].acknowledgedMicroseconds, acknowledged < read.callMicroseconds,
      !writes[index].mayBeLost
    else { return false }
    return read.quorum.map { !writes[index].isSloppy && $0 + writes[index].quorum > replicas } ?? true
  }

  /// Whether one write may have a greater timestamp than another, if the last writer wins.
  private func mayWin(_ rival: Int, over write: Int) -> Bool {
    if writes[rival].isRepeated { return true }
    // A read need not list a deletion, but its context covers it.
    if writes[rival].value == nil, let read = writes[write].context, isDue(rival, at: history.reads[read]) {
      return false
    }
    return !superseded[write].contains(rival) && !isOnAllReplicas(rival, before: write)
  }

  /// Whether every replica had one write before another began, so that the second needs a greater timestamp.
  private func isOnAllReplicas(_ earlier: Int, before later: Int) -> Bool {
    hasFixedReplicas && writes[earlier].quorum == replicas && !writes[earlier].isSloppy
      && !writes[later].isSloppy
      && writes[earlier].acknowledgedMicroseconds ?? .max < writes[later].callMicroseconds
  }

  /// The deletions that a read may have omitted.
  private func deletions(before read: VersionHistory.Read) -> [Int] {
    writes.indices.filter {
      writes[$0].value == nil && !writes[$0].hasFailed
        && writes[$0].callMicroseconds <= read.returnMicroseconds
    }
  }

  private func found(in read: VersionHistory.Read) -> [Int] { read.found.compactMap { places[$0.name] } }

  /// A version that nobody can have written by then.
  func invention(in read: VersionHistory.Read) -> Violation? {
    for version in read.found {
      guard let place = places[version.name], writes[place].callMicroseconds <= read.returnMicroseconds else {
        var invented = violation(
          .nothingInvented, read, [], [version.name], "No client had written that version to this key.")
        invented.subjects.insert(Subject(.value, version.name), at: 0)
        return invented
      }
      if writes[place].value != version.value {
        return violation(
          .nothingInvented.headed("A read returns values unchanged"), read, [place], [version.name],
          """
          The read returned \(shown(version.value)) for that version, but it was written as \
          \(shown(writes[place].value)).
          """)
      }
      if writes[place].hasFailed {
        return violation(
          .failedWriteNoEffect, read, [place], [version.name],
          "That write was answered with \"failed\", so it must never take effect.")
      }
    }
    return nil
  }

  /// The same write, shown twice.
  func repetition(in read: VersionHistory.Read) -> Violation? {
    var seen: Set<Int> = []
    guard let write = found(in: read).first(where: { !seen.insert($0).inserted }) else { return nil }
    return violation(
      .oneVersionPerWrite, read, [write], [writes[write].name],
      "The result lists that version twice, but it must appear only once.")
  }

  /// A version beside another that supersedes it.
  func impossibleSiblings(in read: VersionHistory.Read) -> Violation? {
    let found = found(in: read)
    for older in found where !writes[older].isRepeated {
      guard let newer = found.first(where: { superseded[$0].contains(older) }) else { continue }
      var siblings = violation(
        .noSupersededSiblings, read, [older, newer],
        [writes[older].name, writes[newer].name],
        """
        They must not be siblings: \(writes[newer].name) supersedes \(writes[older].name), because its \
        client had read \(path(to: older, from: newer)).
        """
      )
      if let source = writes[newer].context.map({ history.reads[$0] }) {
        let origin: Text =
          """
          The put of \(writes[newer].name) carried the context of client \(source.client)'s read through \
          \(source.node), which returned \(source.result).
          """
        siblings.seen = [siblings.seen, origin].joined(by: " ")
        siblings.witnesses.insert(source.witness, at: 1)
      }
      let listed = writes[newer].context.map { self.found(in: history.reads[$0]) } ?? []
      siblings.expected =
        listed.contains { $0 == older || superseded[$0].contains(older) }
        ? "a record with \(writes[newer].name) drops \(writes[older].name), which that put's context covers"
        : "that read's context covers \(writes[older].name), although its result does not list it"
      siblings.include(nodes: [writes[newer].node].compactMap(\.self))
      return siblings
    }
    return nil
  }

  /// A version that a write supersedes of which the read must know.
  func `return`(of due: [Int], in read: VersionHistory.Read) -> MissedWrite? {
    for older in found(in: read) where !writes[older].isRepeated {
      guard let newer = due.first(where: { superseded[$0].contains(older) }) else { continue }
      var stale = violation(
        .noSupersededReads, read, [older, newer], [writes[older].name],
        """
        That version must not be returned: \(acknowledgement(newer, read)) supersedes it, because its \
        client had read \(path(to: older, from: newer)).
        """
      )
      if let source = writes[newer].context { stale.witnesses.insert(history.reads[source].witness, at: 1) }
      return MissedWrite(write: writes[newer], read: read, returnsSuperseded: true, violation: stale)
    }
    return nil
  }

  /// A write of which the read must know, and of which it shows no sign.
  func loss(of due: [Int], in read: VersionHistory.Read, _ concurrency: VersionedStore.Concurrency)
    -> MissedWrite?
  {
    let found = found(in: read)
    let deletions = deletions(before: read)
    let heirs = found + deletions
    for write in due where writes[write].value != nil && !found.contains(write) {
      let rivals = found.isEmpty ? deletions : found
      if concurrency == .lastWriterWins, rivals.contains(where: { mayWin($0, over: write) }) { continue }
      if heirs.contains(where: { replaceable[$0].contains(write) }) { continue }
      let missing = acknowledgement(write, read)
      let words = read.result
      let reason: Text =
        switch concurrency {
        case .siblings where found.isEmpty:
          "The result must include \(missing), because no client that had read it has deleted it."
        case .siblings:
          "The result must include \(missing), because no client that wrote \(words) had read it."
        case .lastWriterWins where found.isEmpty:
          "The result must include \(missing), because no client has deleted it since."
        case .lastWriterWins where found.allSatisfy({ isOnAllReplicas($0, before: write) }):
          "The result must include \(missing), which is newer because every replica had \(words) before it began."
        case .lastWriterWins:
          "The result must include \(missing), which is newer because its client had read \(words)."
        }
      let lost = violation(.acknowledgedWritesVisible, read, [write], read.found.map(\.name), reason)
      return MissedWrite(write: writes[write], read: read, returnsSuperseded: false, violation: lost)
    }
    return nil
  }

  /// A write that wins over one to which it lost in an earlier read.
  ///
  /// - Parameter losers: By each write, those that it has won over so far.
  func reversal(of due: [Int], in read: VersionHistory.Read, losers: inout [WriteSet]) -> Violation? {
    guard hasFixedReplicas, read.found.count == 1, let winner = found(in: read).first,
      !writes[winner].isRepeated
    else { return nil }
    let successors = [winner] + deletions(before: read)
    for loser in due where loser != winner && writes[loser].value != nil {
      // A store with siblings chooses no winner: it drops a version only for one that replaces it.
      if successors.contains(where: { replaceable[$0].contains(loser) }) { continue }
      losers[winner].insert(loser)
      guard losers[loser].contains(winner) else { continue }
      return violation(
        .acknowledgedWritesVisible.headed("Every read chooses the same winner"), read, [loser, winner],
        [writes[winner].name],
        """
        An earlier read with R + W > N returned \(writes[loser].name) instead of \(writes[winner].name). Only one \
        of two acknowledged writes can be the newer one.
        """)
    }
    return nil
  }

  // MARK: Words

  private func acknowledgement(_ write: Int, _ read: VersionHistory.Read) -> Text {
    let time = writes[write].acknowledgedMicroseconds ?? 0
    let age = milliseconds(read.callMicroseconds - time)
    let quorums = "W = \(writes[write].quorum)" + (read.quorum.map { ", R = \($0), N = \(replicas)" } ?? "")
    return writes[write].value == nil
      ? "the deletion \(writes[write].name) (acknowledged \(age) before the read; \(quorums))"
      : "the write \(writes[write].name) (acknowledged \(age) before the read; \(quorums))"
  }

  /// How a write came to know of an earlier one: "c1.2", or "c2.1, whose client had read c1.2".
  private func path(to older: Int, from newer: Int) -> Text {
    let read = writes[newer].context.map { history.reads[$0] }
    let seen = read.map(found) ?? []
    if seen.contains(older) { return Text(verbatim: writes[older].name) }
    guard let next = seen.first(where: { superseded[$0].contains(older) }) else {
      return "the key after \(writes[older].name) was deleted or replaced"
    }
    return "\(writes[next].name), which supersedes \(writes[older].name)"
  }

  private func shown(_ value: String?) -> Text { value.map { "\"\($0)\"" } ?? "a deletion" }

  private func violation(
    _ requirement: Requirement, _ read: VersionHistory.Read, _ concerned: [Int], _ versions: [String],
    _ reason: Text
  ) -> Violation {
    let result: Text = versions.isEmpty ? "no versions" : list(verbatim: versions)
    return Violation(
      requirement,
      seen:
        "Client \(read.client) read \(StoreWords.key(history.key)) through \(read.node) and got \(result). \(reason)",
      subjects: concerned.reversed().map { Subject(.value, writes[$0].name) } + [Subject(.key, history.key)],
      nodes: [read.node], witnesses: concerned.map { writes[$0].witness } + [read.witness])
  }
}
