import Localization

/// How a live cluster is, as cluster-api.md has it.
public struct ClusterState: Codable, Sendable {
  public struct Node: Codable, Sendable {
    public let id: Int
    public let name: String
    public let kind: String
    /// The service that the node is an instance of, in a cluster that has several.
    public let service: String?
    public let port: Int?
    public let pid: Int32?
    public let process: String
    public let boot: Int
    public let trouble: Text?
    /// True if the node stopped at `notImplemented()`, and nil otherwise.
    public let isUnimplemented: Bool?
    public let role: String?
    public let fields: [String: Int]
  }

  public struct Link: Codable, Sendable {
    public let from: Int
    public let to: Int
    public let delayMilliseconds: Int
    public let lossPercent: Int
  }

  public let schema: Int
  public let week: String
  public let title: Text
  public let run: String
  public let milliseconds: Double
  public let nodes: [Node]
  public let groups: [[Int]]
  public let links: [Link]
  public let lastEvent: Int
  public let events: [Chronicle.Event]
  public let lastMessage: Int
  public let messagesASecond: Int
  public let messages: [Chronicle.Message]
  public let history: HistorySummary
  /// For the page.
  public let pageOperations: [String]
  public let writeConfirmation: Text
}

extension LiveCluster {
  /// How the cluster is, and what has happened after that event and that message.
  ///
  /// - Parameter port: The port of each node.
  func state(afterEvent event: Int, afterMessage message: Int, run: String, port: (LiveNode) -> Int?)
    async -> ClusterState
  {
    let history = await plan.service.history(since: chronicle.startMicroseconds)
    let news = chronicle.news(afterEvent: event, afterMessage: message)
    let network = network.withLock { $0 }
    return ClusterState(
      schema: 1, week: plan.week, title: plan.title, run: run, milliseconds: chronicle.milliseconds,
      nodes: nodes.map { node in
        let state = node.state
        let fields = zip(plan.fieldNames(of: node.number), state.fields).map { ($0, $1) }
        return ClusterState.Node(
          id: node.number, name: "n\(node.number)", kind: plan.kind(of: node.number),
          service: plan.placements[node.number - 1].service, port: port(node),
          pid: state.pid,
          process: state.process.rawValue, boot: state.boot, trouble: state.trouble,
          isUnimplemented: state.isUnimplemented ? true : nil,
          role: state.process == .down ? nil : plan.service.role(of: state.fields),
          fields: Dictionary(uniqueKeysWithValues: fields))
      },
      groups: network.groups,
      links: network.harms.sorted { $0.key < $1.key }.map { link, harm in
        ClusterState.Link(
          from: link.from, to: link.to, delayMilliseconds: harm.delayMilliseconds,
          lossPercent: harm.lossPercent)
      },
      lastEvent: news.lastEvent, events: news.events, lastMessage: news.lastMessage,
      messagesASecond: news.messagesASecond, messages: news.messages,
      history: history, pageOperations: plan.service.pageOperations,
      writeConfirmation: plan.service.writeConfirmation)
  }
}
