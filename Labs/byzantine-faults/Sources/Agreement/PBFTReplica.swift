import LabKit

/// A replica of PBFT. Stages BC and BD.
public struct PBFTReplica: PBFTNode {
  let id: NodeID
  let members: [NodeID]
  var view: Int = 0
  /// The last sequence number that was executed.
  var executed: Int = 0
  /// The service's state: the sum of all executed amounts.
  var total: Int = 0

  /// Creates a replica. `members` lists the replicas in order, and includes `id`.
  public init(id: NodeID, members: [NodeID]) {
    self.id = id
    self.members = members
  }

  /// f, the number of faulty replicas that the cluster tolerates.
  var maxFaulty: Int { (members.count - 1) / 3 }

  func primary(of view: Int) -> NodeID { members[view % members.count] }

  /// Shown in diagrams; never checked.
  public var status: PBFTStatus { PBFTStatus(view: view, executed: executed, total: total) }

  /// Users ask clients, never replicas.
  public mutating func handle(_ request: PBFTNumber, replyTo token: Token, _ context: inout Context<Self>) {}

  /// Handles a message. `sender` is authentic; anything inside the message may be a lie.
  public mutating func receive(_ message: PBFTMessage, from sender: NodeID, _ context: inout Context<Self>) {
    switch message {
    case .request(let request): receive(request: request, &context)
    case .prePrepare(let proposal): receive(prePrepare: proposal, &context)
    case .prepare(let vote): receive(prepare: vote, &context)
    case .commit(let assignment): receive(commit: assignment, from: sender, &context)
    case .viewChange(let vote): receive(viewChange: vote, &context)
    case .newView(let announcement): receive(newView: announcement, from: sender, &context)
    case .reply: break
    }
  }
}
