import LabKit
import Localization
import Runner

/// A recorded run as a picture shows it: what happened to each node, which messages joined the nodes, what was broken, and
/// where a property broke. `trace-json.md` in the manual describes its JSON.
public struct RunPicture: Codable, Sendable, Hashable {
  /// The version of the JSON form. It rises when a key is renamed, removed or changes its meaning.
  public static let schema = 1

  public var schema = RunPicture.schema
  public var facts: RunFacts
  /// When the first event of the picture happened; later than 0 if earlier ones were left out.
  public var startMicroseconds = 0
  public var endMicroseconds = 0
  /// How many events at the beginning of the run the picture leaves out.
  public var eventsLeftOut = 0
  /// What the nodes had come to before the first event, where some are left out.
  public var nodesAtStart: [NodeState] = []
  /// In the order in which they happened. An event's identity is its place here.
  public var events: [Event] = []
  public var messages: [Message] = []
  public var faults: [FaultSpan] = []
  /// Who was what in which term, for nodes that run Raft.
  public var roles: [RoleSpan] = []
  public var operations: [ClientOperation] = []
  public var violation = ViolationPoint()
  /// Where the messages went, if a budget was exceeded. It covers events that the picture leaves out.
  public var traffic: [Traffic]?
  /// The student's statements that the events' `lines` refer to; nil if none were recorded.
  public var statements: [ExecutedLines.Statement]?
  /// True if no debugger can repeat the run.
  public var lacksDebugger: Bool?
  /// Which fields are counters or timeouts.
  @Unstored package var noise: FieldNoise? = nil
  /// The events by how much they tell about the failure, the most telling first.
  @Unstored package internal(set) var ranking: [Int]? = nil

  /// Whether its page begins with the events that decided it, and not with all of them: these are told by themselves, and the
  /// rest is more than one takes in at a glance.
  public var beginsWithDecisive: Bool { violation.decisive.count > 2 && events.count > 40 }

  /// Whether the student's code handled an event: what got lost, it never heard of.
  public func isHandledByStudent(_ event: Event) -> Bool { !facts.isGiven(event.node) && event.kind != .lost }

  /// What a node has come to.
  public struct NodeState: Codable, Sendable, Hashable {
    public var node: Int
    public var isUp: Bool
    /// The fields of the status that it shows.
    public var status: [String: String]
    /// Its log, as an edit of an empty one.
    public var log: LogEdit?
    /// Its stored properties and its disk by path, if the run was inspected.
    public var fields: [String: String]?
    public var disk: [String: String]?
    /// How many of its handlers the picture leaves out.
    public var handlersLeftOut: Int?
    @Unstored var contents: Contents? = nil
  }

  /// Something that happened to a node, and what its handler made of it.
  public struct Event: Codable, Sendable, Hashable, Identifiable {
    public enum Kind: String, Codable, Sendable {
      case start, receive, lost, timer, request, crash, pause, resume
      /// The effects that follow are of the handler of an earlier event, which had been held up.
      case continued
    }

    public var id: Int
    public var timeMicroseconds: Int
    public var node: Int
    public var kind: Kind
    /// The message's or the timer's name.
    public var label: String?
    /// Who sent the message.
    public var from: Int?
    /// The message's place in `messages`; nil if it was sent before the picture begins.
    public var message: Int?
    /// How many messages the sender had sent this node when it sent this one.
    public var linkNumber: Int?
    public var boot: Int?
    public var client: Int?
    public var operation: Int?
    /// The event in a sentence.
    public var words: Text
    /// What the handler did, in order.
    public var effects: [Effect] = []
    /// What the handler changed in the status that the node shows.
    public var changes: [Change] = []
    /// What the handler changed in the node's log.
    public var logChange: Text?
    /// What should be known about this event: what is missing in it, or that a crash cut it short.
    public var notes: [Text] = []
    /// The event whose handler goes on here.
    public var continues: Int?
    /// The change of the log, for drawing it.
    public var logEdit: LogEdit?
    /// What the handler printed, and what it changed in the node's stored properties and on its disk.
    public var prints: [String]?
    public var fields: [FieldChange]?
    public var disk: [FieldChange]?
    /// The lines that the handler ran, if they were recorded.
    public var lines: HandlerLines?
    /// What a client asked for. `label` has the same in English.
    public var request: Text?
    @Unstored var allFieldChanges: [ValueChange]? = nil
    @Unstored var allDiskChanges: [ValueChange]? = nil
    /// What it means in the week's protocol.
    @Unstored package var meaning: EventMeaning? = nil
    /// The keys that a restart has looked for in vain, unless a note names them.
    @Unstored package var missingKeys: Text? = nil
    /// Whether a crash came before the handler's last effect.
    @Unstored package var isInterrupted: Bool? = nil
    /// Whether the handler's changes are known.
    @Unstored package var isInspected: Bool? = nil
    /// The message as the trace has it: its kind, and some of its fields.
    @Unstored package var content: String? = nil
    /// The event without its message's fields.
    @Unstored var briefWords: Text? = nil
  }

  /// One thing that a handler did.
  public struct Effect: Codable, Sendable, Hashable {
    public enum Kind: String, Codable, Sendable { case send, setTimer, cancelTimer, persist, reply, output }

    public var kind: Kind
    public var words: Text
    /// The name of the message, timer or key.
    public var label: String?
    /// When a timer that was set runs out, from now.
    public var delayMicroseconds: Int?
    /// The message that was sent: its place in `messages`.
    public var message: Int?
    /// What is missing before this effect.
    public var note: Text?
    /// The line of code that asked for it, such as "Raft/Raft+Election.swift:31", where that is known.
    public var source: String?
    /// The student's lines that led to it, innermost first.
    public var callers: [String]?
    /// The caller that decided on it, if `source` is in a helper that several handlers share.
    public var origin: String?
    /// The encoded value of an output, for its week to interpret.
    @Unstored package var body: [UInt8]? = nil
    /// The message as the trace has it: its kind, and some of its fields.
    @Unstored package var content: String? = nil
    /// The request that a reply answers, and the answer.
    @Unstored package var operation: Int? = nil
    @Unstored package var answer: Text? = nil
    /// The effect without its message's fields or its request's number.
    @Unstored package var briefWords: Text? = nil
  }

  /// A field of a node's status before and after a handler.
  public struct Change: Codable, Sendable, Hashable {
    public var field: String
    public var before: String
    public var after: String
  }

  /// A message from its sending to its end.
  public struct Message: Codable, Sendable, Hashable, Identifiable {
    public enum Fate: String, Codable, Sendable {
      case ordinary
      /// The network took it at once.
      case lost
      case duplicated
    }

    public var id: Int
    public var from: Int
    public var to: Int
    public var label: String
    /// How many messages its sender had sent to this node by then, itself among them.
    public var number: Int
    /// The event whose handler sent it; nil if that is before the picture begins.
    public var sentEvent: Int?
    public var sentMicroseconds: Int
    public var fate: Fate
    /// The events in which it was received.
    public var arrivals: [Int] = []
    /// The events in which it came to a node that was down, or to a link that was cut.
    public var losses: [Int] = []
    /// How many copies were still under way at the end.
    public var inFlight = 0
    /// One copy took longer than an ordinary link does.
    public var isDelayed = false
    /// All that it carries, if the run was inspected.
    public var contents: String?
    /// The same as a tree.
    @Unstored package var value: InspectedValue? = nil
  }

  /// A time during which something was broken.
  public struct FaultSpan: Codable, Sendable, Hashable {
    public enum Kind: String, Codable, Sendable { case crashed, paused, cut, slow, lossy, clock, byzantine }

    public struct Link: Codable, Sendable, Hashable {
      public var from: Int
      public var to: Int
    }

    public var kind: Kind
    /// The node, unless links are broken.
    public var node: Int?
    /// The links, each in one direction, unless a node is broken.
    public var links: [Link] = []
    public var startMicroseconds: Int
    /// Nil if it lasted to the end.
    public var endMicroseconds: Int?
    /// The first event that happened after it began, and the first after it ended: where events have an even distance,
    /// a span reaches from the one to the other.
    public var startEvent: Int
    public var endEvent: Int?
    public var words: Text
    /// True if a checker did this to ask one node alone. It is not a cause of the failure.
    public var isProbe: Bool?
  }

  /// A node in one role in one term.
  public struct RoleSpan: Codable, Sendable, Hashable {
    public typealias Role = NodeRole.Kind

    public var node: Int
    public var role: Role
    public var term: Int
    public var startEvent: Int
    public var endEvent: Int?
  }

  /// What a client asked a node, perhaps several times, and the answer.
  public struct ClientOperation: Codable, Sendable, Hashable {
    public var client: Int
    public var words: Text
    /// The events in which a node was asked.
    public var requests: [Int]
    /// The events in which a node answered.
    public var replies: [Int] = []
    /// The last answer.
    public var result: Text?
    /// The evidence speaks of it.
    public var isConcerned = false
  }

  /// Where the property broke, and what led there.
  public struct ViolationPoint: Codable, Sendable, Hashable {
    /// The event with which it broke; nil in an empty picture.
    public var event: Int?
    /// The last event of each node concerned.
    public var lastEvents: [Int] = []
    /// The first handler that has removed the data that the violation is about.
    public var removal: Int?
    /// The last message that a stuck node has received, if it has ignored it.
    public var ignored: Int?
    /// The events that the evidence speaks of; nil if it names none.
    public var named: [Int]?
    /// The events that happened before it in the order of causes, itself among them: earlier ones of the same node, and
    /// what sent a message that was received.
    public var past: [Int] = []
    /// The events that tell most about the failure, and the senders of their messages.
    public var decisive: [Int] = []
    /// The keys, orders or accounts that the failure is about.
    public var subjects: [String]?
    /// The log index that the failure is about.
    public var index: Int?
    /// The broken step rule, or what an experiment has shown.
    public var findings: [Text]?
    /// What the nodes hold at the end that concerns the failure.
    public var state: [Text]?
    /// The first event that breaks a step rule which concerns the failure.
    public var wrongStep: Int?
    /// What that event did, and the rule.
    @Unstored package var brokenStep: BrokenStep? = nil
    /// The handler in which a timer stopped, if the run passes with that timer running.
    @Unstored package var timerStop: Int? = nil
    /// `event`, if it is the one at which the check failed, and not just the last before a deadline or a final check.
    @Unstored package var failingEvent: Int? = nil
    /// The events that the checker counts or refers to.
    @Unstored package var cited: [Int]? = nil
  }
}
