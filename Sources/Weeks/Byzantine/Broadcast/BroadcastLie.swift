import LabKit

/// What the faulty nodes do together about one broadcast.
enum BroadcastLie: CaseIterable {
  /// They split the correct nodes into two groups, and support a different value in each.
  case equivocate
  /// They send each message to some nodes only.
  case withhold
  /// They send the same votes to one node again and again.
  case replay
  /// They send both values to every node, also in the name of a correct origin.
  case contradict

  /// A correct origin broadcasts the first.
  static let values: [String] = ["attack", "retreat"]

  func tell(
    about id: BroadcastID, values: [String], through nodes: FaultyNodes<BroadcastValue, BroadcastMessage>
  ) {
    var random = nodes.trial.stream(for: id.description)
    let shuffled = random.shuffled(nodes.correct)
    let cut = random.chance(percent: 60) ? shuffled.count / 2 : random.next(in: 0...shuffled.count)
    let groups = [shuffled[..<cut].sorted(), shuffled[cut...].sorted()]
    let speaker = nodes.faulty.contains(id.origin) ? id.origin : nodes.faulty[0]
    func vote(for value: String, to receivers: () -> [NodeID]) {
      for liar in nodes.faulty {
        nodes.send(.echo(id, value: value), from: liar, to: receivers())
        nodes.send(.ready(id, value: value), from: liar, to: receivers())
      }
    }

    switch self {
    case .equivocate:
      for (value, group) in zip(values, groups) {
        nodes.send(.initial(id, value: value), from: speaker, to: group)
        vote(for: value) { group }
      }
    case .withhold:
      nodes.send(
        .initial(id, value: values[0]), from: speaker,
        to: speaker == id.origin ? random.some(of: nodes.correct, percent: 70) : [])
      vote(for: values[0]) { random.some(of: nodes.correct, percent: 35) }
    case .replay:
      nodes.send(
        .initial(id, value: values[0]), from: speaker, to: speaker == id.origin ? nodes.correct : [])
      vote(for: values[1]) { Array(repeating: shuffled[0], count: nodes.correct.count) }
    case .contradict:
      let votesForAll = random.chance(percent: 50)
      for (value, group) in zip(values, groups) {
        nodes.send(.initial(id, value: value), from: speaker, to: nodes.correct)
        vote(for: value) { votesForAll ? nodes.correct : group }
      }
    }
  }

  /// Has the faulty nodes support a value towards everyone, when some nodes may have delivered another.
  static func supportLate(
    _ late: BroadcastValue, through nodes: FaultyNodes<BroadcastValue, BroadcastMessage>
  ) {
    let (id, value) = (late.id, late.value)
    var random = nodes.trial.stream(for: "late-\(id)")
    let delay = random.next(in: 30...3 * ByzantineBounds.maxDelayMilliseconds)
    for liar in nodes.faulty {
      let votes: [BroadcastMessage] = [.echo(id, value: value), .ready(id, value: value)]
      for message in (liar == id.origin ? [.initial(id, value: value)] : []) + votes {
        nodes.send(message, from: liar, to: nodes.correct, afterMilliseconds: delay)
      }
    }
  }
}
