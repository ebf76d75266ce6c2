import HTTPSupport
import Kafka
import Localization

extension LiveService {
  public func fieldNames(ofGiven kind: String) -> [String] { [] }
  public var companions: [String] { [] }
  public var substitutes: [String: String] { [:] }
  public var makeKafkaLog: (@Sendable (LiveCluster) -> any KafkaLog)? { nil }
  public var pageOperations: [String] { [] }
  public var writeConfirmation: Text { "done." }

  /// A node's claims by their names, in their order.
  package func status(of node: Int, in cluster: LiveCluster) -> WebResponse {
    let kind = cluster.plan.kind(of: node)
    var words = ["\"node_id\":\(node)", "\"kind\":\"\(kind)\"", "\"cluster_size\":\(cluster.nodes.count)"]
    words += zip(cluster.plan.fieldNames(of: node), cluster.nodes[node - 1].state.fields).map {
      "\"\($0)\":\($1)"
    }
    return WebResponse(.ok, "application/json", Array("{\(words.joined(separator: ","))}\n".utf8))
  }
}
