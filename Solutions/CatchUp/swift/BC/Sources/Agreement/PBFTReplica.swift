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
  /// The timestamp of each client's last executed request.
  var lastExecuted: [NodeID: Int] = [:]

  /// The accepted pre-prepares of this view, by sequence number.
  var accepted: [Int: PBFT.PrePrepare] = [:]
  /// Votes are stored by assignment and voter, so that only matching votes count, and each voter counts once.
  var prepares: [PBFT.Assignment: [NodeID: Signed<PBFT.Assignment>]] = [:]
  var commits: [PBFT.Assignment: Set<NodeID>] = [:]
  /// The assignments for which this replica has sent its commit.
  var prepared: Set<PBFT.Assignment> = []
  /// The committed pre-prepares, by sequence number.
  var committed: [Int: PBFT.PrePrepare] = [:]
  /// As the primary: the last sequence number used, and each client's last timestamp that has one in this view.
  var lastAssigned: Int = 0
  var assignedTimestamps: [NodeID: Int] = [:]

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
