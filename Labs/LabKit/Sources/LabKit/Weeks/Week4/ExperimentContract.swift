/// The contract of stage 4E: chaos experiments as values (Basiri et al., "Chaos Engineering", IEEE Software, 2016).

/// An experiment: what is normal, what is broken, and what is expected to hold all the same.
///
/// It lasts `ExperimentBounds.lengthSeconds`. Times are whole seconds from its beginning.
public struct Experiment: Codable, Hashable, Sendable {
  /// What it is about, in a few words of your own.
  public var name: String
  /// The system that it is made on, by the name on its page: "queue".
  public var system: String
  /// What holds in every second before the first fault. Where it does not, nothing is broken and nothing is learnt.
  public var steadyState: [Condition]
  public var faults: [Fault]
  /// What is expected to hold in every second from the first fault on, unless a condition says from when.
  public var hypothesis: [Condition]
  /// As soon as this holds the experiment ends, and the hypothesis is refuted.
  public var abort: Condition

  public init(
    _ name: String, on system: String, steadyState: [Condition], faults: [Fault], hypothesis: [Condition],
    abort: Condition
  ) {
    self.name = name
    self.system = system
    self.steadyState = steadyState
    self.faults = faults
    self.hypothesis = hypothesis
    self.abort = abort
  }

  /// What its faults cost together.
  public var price: Int { faults.reduce(0) { $0 + $1.price } }
}

/// What a metric is in a second.
public struct Condition: Codable, Hashable, Sendable, CustomStringConvertible {
  public enum Bound: Codable, Hashable, Sendable {
    case atLeast(Int)
    case atMost(Int)
  }

  /// By the name on the system's page.
  public var metric: String
  public var bound: Bound
  /// The condition says nothing about the time before; nil if it is about all of it.
  public var fromSecond: Int?

  public init(metric: String, bound: Bound, fromSecond: Int? = nil) {
    self.metric = metric
    self.bound = bound
    self.fromSecond = fromSecond
  }

  public static func atLeast(_ value: Int, _ metric: String, fromSecond: Int? = nil) -> Condition {
    Condition(metric: metric, bound: .atLeast(value), fromSecond: fromSecond)
  }

  public static func atMost(_ value: Int, _ metric: String, fromSecond: Int? = nil) -> Condition {
    Condition(metric: metric, bound: .atMost(value), fromSecond: fromSecond)
  }

  /// Whether it holds for a value of its metric.
  public func holds(for value: Int) -> Bool {
    switch bound {
    case .atLeast(let least): value >= least
    case .atMost(let most): value <= most
    }
  }

  public var description: String {
    let limit =
      switch bound {
      case .atLeast(let least): "at least \(least) \(metric)"
      case .atMost(let most): "at most \(most) \(metric)"
      }
    return fromSecond.map { "\(limit) from second \($0) on" } ?? limit
  }
}

/// Something that is done to a node for a while.
public struct Fault: Codable, Hashable, Sendable {
  public enum Kind: String, Codable, Hashable, Sendable, CaseIterable {
    /// Messages from and to the node take `ExperimentBounds.delayMilliseconds`.
    case delay
    /// Of a hundred messages from and to the node `ExperimentBounds.lossPercent` are lost.
    case loss
    /// The process stands still, and goes on afterwards as if nothing had been.
    case pause
    /// The process is gone, with all that it had in memory. Afterwards it starts again, with its disk.
    case crash
    /// The node reaches nobody, and nobody reaches it.
    case partition

    /// What a second costs.
    public var weight: Int {
      switch self {
      case .delay: 1
      case .loss: 2
      case .pause: 3
      case .crash, .partition: 5
      }
    }
  }

  public var kind: Kind
  /// By the name on the system's page.
  public var node: String
  public var atSecond: Int
  public var forSeconds: Int

  public init(_ kind: Kind, _ node: String, atSecond: Int, forSeconds: Int) {
    self.kind = kind
    self.node = node
    self.atSecond = atSecond
    self.forSeconds = forSeconds
  }

  /// Seconds × weight.
  public var price: Int { forSeconds * kind.weight }

  func isActive(inSecond second: Int) -> Bool { atSecond <= second && second < atSecond + forSeconds }
}

/// The experiments of stage 4E.
public protocol ExperimentPlan {
  /// On the practice system, whose bugs are known.
  static var practice: [Experiment] { get }
  /// On the other systems: at most `ExperimentBounds.experiments`, within `ExperimentBounds.budget`.
  static var experiments: [Experiment] { get }
}

/// What the suite of stage 4E keeps to, and the handout prints.
public enum ExperimentBounds {
  /// How long every experiment lasts.
  public static let lengthSeconds = 30
  /// No fault begins before: until then the steady state is looked at.
  public static let firstFaultSecond = 5
  /// The steady state is looked at from this second on.
  public static let warmUpSeconds = 2
  public static let experiments = 10
  /// What all experiments may cost together.
  public static let budget = 100
  /// When more requests have failed since the first fault the experiment has gone too far, and counts for nothing.
  public static let harm = 80
  public static let delayMilliseconds = 200...500
  public static let lossPercent = 50
  /// In one run of so many a system is not well before anybody breaks anything.
  public static let unwellOneIn = 20
}

// MARK: What a probe is asked

/// What the judge asks of the node that holds the experiments.
public enum ExperimentRequest: UInt8, WireValue {
  case practice = 0x40
  case experiments = 0x41

  public func write(to writer: inout WireWriter) { writer.byte(rawValue) }

  public init(from reader: inout WireReader) throws(WireError) {
    guard let request = ExperimentRequest(rawValue: try reader.byte()) else {
      throw .malformed(what: "an unknown request for experiments", offset: reader.offset)
    }
    self = request
  }
}

/// The experiments, as data.
public struct ExperimentReply: WireValue {
  public let experiments: [Experiment]

  public init(experiments: [Experiment]) { self.experiments = experiments }

  public func write(to writer: inout WireWriter) {
    do { writer.raw(try WireCodec.encode(experiments)) } catch {
      HostMessage.unencodableExperiments(error).trap()
    }
  }

  public init(from reader: inout WireReader) throws(WireError) {
    let (bytes, offset) = (try reader.array(), reader.offset)
    do { experiments = try WireCodec.decode([Experiment].self, from: bytes) } catch {
      throw .malformed(what: "experiments that cannot be decoded", offset: offset)
    }
  }
}

/// A node that answers with the experiments of a plan, and does nothing else.
public struct ExperimentProbe<Plan: ExperimentPlan>: Node {
  public typealias Message = NoMessage
  public typealias Request = ExperimentRequest
  public typealias Reply = ExperimentReply
  public typealias Output = NoOutput
  public typealias Status = NoStatus

  public init(id: NodeID, members: [NodeID]) {}

  public var status: NoStatus { NoStatus() }

  public mutating func start(from disk: Disk, _ context: inout Context<Self>) {}
  public mutating func receive(_ message: NoMessage, from sender: NodeID, _ context: inout Context<Self>) {}
  public mutating func timerFired(_ timer: TimerName, _ context: inout Context<Self>) {}

  public mutating func handle(
    _ request: ExperimentRequest, replyTo token: Token, _ context: inout Context<Self>
  ) {
    switch request {
    case .practice: context.reply(ExperimentReply(experiments: Plan.practice), to: token)
    case .experiments: context.reply(ExperimentReply(experiments: Plan.experiments), to: token)
    }
  }
}
