import HTTPSupport
import Kafka
import Localization

/// What a week's nodes are to those who use them over HTTP.
public protocol LiveService: Sendable {
  /// Which of the program's nodes runs, by its name.
  var program: String { get }
  /// How many of them run where nobody says how many.
  var ordinaryNodes: Int { get }
  /// Other programs of the student's that run beside it, on one node each.
  var companions: [String] { get }
  /// For a service that the course notes name and the week does not have, the one that takes its place.
  var substitutes: [String: String] { get }
  /// The log to serve to Kafka clients, if the week has one.
  var makeKafkaLog: (@Sendable (LiveCluster) -> any KafkaLog)? { get }
  /// What to type first, where the first port is this.
  func examples(port: Int) -> [String]
  /// The names of a student's node's claims about itself, in their order.
  var fieldNames: [String] { get }
  /// Those of a provided node or a companion, by its name.
  func fieldNames(ofGiven kind: String) -> [String]
  /// The key-value operations that the cluster's page offers: "get", "put", "append", "delete".
  var pageOperations: [String] { get }
  /// What the page says when a write was acknowledged.
  var writeConfirmation: Text { get }
  /// A node's part among its like, in a word; nil where all are equal.
  func role(of fields: [Int]) -> String?
  /// What a change of a node's claims means, in words that follow its name; nil if it is not worth telling.
  func change(from before: [Int], to now: [Int]) -> Text?
  /// Answers a request that came to a node's port.
  func answer(_ request: WebRequest, at node: Int, in cluster: LiveCluster) async -> WebResponse
  /// What its clients have seen so far, and whether that keeps the week's promise.
  ///
  /// - Parameter startMicroseconds: From when on times are counted, by `Clock`.
  func history(since startMicroseconds: Int) async -> HistorySummary
}

/// What the clients of a live cluster have seen, as the page shows it.
public struct HistorySummary: Codable, Sendable {
  public enum Word: String, Codable, Sendable { case holds, violated, undecided, none }

  public struct Entry: Codable, Sendable {
    package let number: Int
    /// When the client asked, since the cluster was made.
    public let milliseconds: Double
    let tookMilliseconds: Double?
    package let node: Int
    package let request: Text
    package let answer: Text?
  }

  public let operations: Int
  public let open: Int
  public let verdict: Word
  public let text: Text
  public let recent: [Entry]
}
