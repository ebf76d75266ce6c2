import LabKit
import Runner
import Workloads

/// The nodes of a run that the adversary controls, and the network that it slows down.
struct FaultyNodes<Request: WireValue, Message: NodeMessage> {
  private typealias Command = AdversaryRequest<Request, Message>

  let trial: Trial
  let faulty: [NodeID]
  /// The members that run the student's code.
  let correct: [NodeID]
  /// Told about each lie.
  var didSend: (Message, _ sender: NodeID, _ receivers: [NodeID]) -> Void = { _, _, _ in }

  init(_ trial: Trial, faulty: [Int]) {
    self.trial = trial
    self.faulty = faulty.sorted().map { NodeID($0) }
    correct = (1...trial.firstMembers).filter { !faulty.contains($0) }.map { NodeID($0) }
  }

  /// Starts all nodes, and takes the faulty ones over.
  func start() throws {
    try trial.start()
    for node in faulty { trial.send(Command.corrupt, to: node.number) }
    try trial.pass(milliseconds: 1)
  }

  /// Has a faulty node send a message. Returns false if shrinking has removed this lie.
  @discardableResult
  func send(_ message: Message, from sender: NodeID, to receivers: [NodeID], afterMilliseconds delay: Int = 0)
    -> Bool
  {
    guard !receivers.isEmpty, trial.takes(.fault) else { return false }
    trial.note(operation: "faulty-" + message.kind)
    trial.send(Command.send(message, to: receivers), to: sender.number, afterMicroseconds: 1_000 * delay)
    didSend(message, sender, receivers)
    return true
  }

  /// Gives a request to a correct node. Returns its number, or nil if shrinking has removed it.
  func ask(_ request: Request, at node: NodeID) -> Int? {
    guard trial.takes(.request) else { return nil }
    trial.note(operation: "request")
    return trial.send(Command.client(request), to: node.number, client: node.number).number
  }

  /// Delays, reorders and duplicates messages, but loses none.
  func slowDown(_ swarm: Swarm) {
    trial.setAllLinks(
      LinkProfile(
        delayMicroseconds: 500...swarm.setting("delay", 40_000, or: 300_000),
        duplicationPartsPerMillion: swarm.rate("duplication", 50_000, or: 300_000),
        tailPartsPerMillion: swarm.rate("tail", 80_000, or: 350_000),
        tailMicroseconds: 1_000 * ByzantineBounds.maxDelayMilliseconds))
  }
}

extension Trial {
  /// f, the number of faulty members that the cluster must tolerate.
  var maxFaulty: Int { (firstMembers - 1) / 3 }

  /// Some members, chosen at random from `first` on.
  func randomMembers(_ count: Int, from first: Int = 1) -> [Int] {
    Array(choices.shuffled(Array(first...firstMembers)).prefix(count))
  }

  /// The adversary's choices for one purpose, which do not change when shrinking removes another.
  func stream(for purpose: String) -> RandomStream {
    RandomStream(seed: Mixing.combine(seed, stableHash(purpose)))
  }
}

extension RandomStream {
  mutating func chance(percent: Int) -> Bool { chance(partsPerMillion: 10_000 * percent) }

  /// Each node with the same probability.
  mutating func some(of nodes: [NodeID], percent: Int = 50) -> [NodeID] {
    nodes.filter { _ in chance(percent: percent) }
  }
}
