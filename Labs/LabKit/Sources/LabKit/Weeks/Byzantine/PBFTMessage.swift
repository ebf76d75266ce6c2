/// The values in PBFT's messages (Castro and Liskov, "Practical Byzantine Fault Tolerance", OSDI 1999, section 4).
public enum PBFT {
  /// A client's operation: add `amount` to the service's total, and return the new total.
  public struct Request: Hashable, Codable, Sendable, CustomStringConvertible {
    /// The client that asks.
    public let client: NodeID
    /// Greater for each new request of that client, and at least 1.
    public let timestamp: Int
    /// What to add.
    public let amount: Int

    /// Creates a request.
    public init(client: NodeID, timestamp: Int, amount: Int) {
      self.client = client
      self.timestamp = timestamp
      self.amount = amount
    }

    /// Its simulated hash.
    public var digest: Digest { Digest(request: self) }
    /// "n5#1+20"
    public var description: String { "\(client)#\(timestamp)+\(amount)" }
  }

  /// A simulated hash of a request: it has no collisions, and the request cannot be read from it.
  public struct Digest: Hashable, Codable, Sendable, CustomStringConvertible {
    /// The digest of the null request, which fills a gap and does nothing.
    public static let null: Digest = Digest(request: nil)

    fileprivate let request: Request?

    /// Names the request, for diagrams.
    public var description: String { request?.description ?? "null" }
  }

  /// "In this view, this sequence number is for the request with this digest."
  public struct Assignment: Hashable, Codable, Sendable, CustomStringConvertible {
    /// Counted from 0.
    public let view: Int
    /// Counted from 1.
    public let sequence: Int
    /// The request's digest.
    public let digest: Digest

    /// Creates an assignment.
    public init(view: Int, sequence: Int, digest: Digest) {
      self.view = view
      self.sequence = sequence
      self.digest = digest
    }

    /// "v0 s1 n5#1+20"
    public var description: String { "v\(view) s\(sequence) \(digest)" }
  }

  /// The primary's proposal. The signature does not cover `request`; the digest ties them together.
  public struct PrePrepare: Hashable, Codable, Sendable {
    /// Signed by the primary of its view.
    public let assignment: Signed<Assignment>
    /// Signed by its client; nil for the null request.
    public let request: Signed<Request>?

    /// Creates a pre-prepare.
    public init(_ assignment: Signed<Assignment>, request: Signed<Request>?) {
      self.assignment = assignment
      self.request = request
    }
  }

  /// The proof that a request was prepared.
  public struct Certificate: Hashable, Codable, Sendable {
    /// The primary's proposal.
    public let prePrepare: PrePrepare
    /// The same assignment, signed by 2f different backups.
    public let prepares: [Signed<Assignment>]

    /// Creates a certificate.
    public init(_ prePrepare: PrePrepare, prepares: [Signed<Assignment>]) {
      self.prePrepare = prePrepare
      self.prepares = prepares
    }
  }

  /// A replica's vote to move to a view.
  public struct ViewChange: Hashable, Codable, Sendable {
    /// The new view.
    public let view: Int
    /// The replica's newest certificate for each sequence number.
    public let certificates: [Certificate]

    /// Creates a view change.
    public init(view: Int, certificates: [Certificate]) {
      self.view = view
      self.certificates = certificates
    }
  }

  /// A primary's announcement of its view, with the proof.
  public struct NewView: Hashable, Codable, Sendable {
    /// The new view.
    public let view: Int
    /// From at least 2f + 1 different replicas.
    public let viewChanges: [Signed<ViewChange>]
    /// One for each sequence number from 1 to the highest in the certificates, in order.
    public let prePrepares: [PrePrepare]

    /// Creates an announcement.
    public init(view: Int, viewChanges: [Signed<ViewChange>], prePrepares: [PrePrepare]) {
      self.view = view
      self.viewChanges = viewChanges
      self.prePrepares = prePrepares
    }
  }
}

/// What replicas and clients send to each other in stages BC and BD.
public enum PBFTMessage: NodeMessage {
  case request(Signed<PBFT.Request>)
  case prePrepare(PBFT.PrePrepare)
  case prepare(Signed<PBFT.Assignment>)
  /// Not signed, because it is never forwarded.
  case commit(PBFT.Assignment)
  case reply(view: Int, timestamp: Int, total: Int)
  case viewChange(Signed<PBFT.ViewChange>)
  case newView(PBFT.NewView)

  /// The name of the case.
  public var kind: String {
    switch self {
    case .request: "request"
    case .prePrepare: "prePrepare"
    case .prepare: "prepare"
    case .commit: "commit"
    case .reply: "reply"
    case .viewChange: "viewChange"
    case .newView: "newView"
    }
  }

  /// What it says, for diagrams.
  public var detail: String {
    switch self {
    case .request(let request): request.text("\(request.content)")
    case .prePrepare(let proposal):
      proposal.assignment.text("\(proposal.assignment.content)") + proposal.remark
    case .prepare(let vote): vote.text("\(vote.content)")
    case .commit(let assignment): "\(assignment)"
    case .reply(let view, let timestamp, let total): "v\(view) #\(timestamp) = \(total)"
    case .viewChange(let vote):
      vote.text("v\(vote.content.view) \(vote.content.certificates.map(\.prePrepare.assignment.content))")
    case .newView(let news):
      "v\(news.view) \(news.viewChanges.map(\.signer)) \(news.prePrepares.map(\.assignment.content.digest))"
    }
  }
}

extension Signed {
  fileprivate func text(_ content: String) -> String {
    "\(content), \(isValid ? "signed" : "FORGED")-\(signer)"
  }
}

extension PBFT.PrePrepare {
  /// The request, if the digest does not say all about it.
  fileprivate var remark: String {
    guard let request, !request.isValid || request.content.digest != assignment.content.digest else {
      return ""
    }
    return "; " + request.text("\(request.content)")
  }
}
