import Checkers
import LabKit

/// What the clients and nodes of week 4 say, in words, and what its nodes are.
enum CallWords {
  /// A request; nil if it is none of these.
  static func request(_ body: [UInt8]) -> Text? {
    if let request = try? CallerRequest(wireBytes: body) {
      return switch request {
      case .use(let settings): words(settings)
      case .call(let service, let question): "call n\(service.number) with \(question)"
      }
    }
    if let request = try? ProxyRequest(wireBytes: body) {
      return switch request {
      case .use(let settings): words(settings)
      case .call(let call):
        "\(call.message), route \(call.route.map { "n\($0.number)" }.joined(separator: ", "))"
      }
    }
    return (try? Manner(wireBytes: body)).map(words)
      ?? (try? PageRequest(wireBytes: body))?.message
      ?? (try? InstanceMood(wireBytes: body))?.message
      ?? (try? BankRequest(wireBytes: body))?.message
      ?? (try? UpgradeRequest(wireBytes: body))?.message
      ?? (try? NumberRequest(wireBytes: body))?.message
  }

  /// The data that a request is about.
  static func subjects(ofRequest body: [UInt8]) -> [Subject] {
    if case .call(_, let question) = try? CallerRequest(wireBytes: body) {
      return [Subject(.request, question)]
    }
    if case .call(let call) = try? ProxyRequest(wireBytes: body) { return [Subject(.request, call.question)] }
    if let page = try? PageRequest(wireBytes: body) { return [Subject(.key, page.user)] }
    return (try? BankRequest(wireBytes: body))?.operation.accounts.map { Subject(.account, $0) } ?? []
  }

  /// An answer; nil if it is none of these.
  static func reply(_ body: [UInt8]) -> Text? {
    if (try? MannerNoted(wireBytes: body)) != nil { return "behavior set" }
    return (try? CallerReply(wireBytes: body))?.message
      ?? (try? ProxyReply(wireBytes: body))?.message
      ?? (try? Page(wireBytes: body))?.message
      ?? (try? BankReply(wireBytes: body))?.message
      ?? (try? Upgraded(wireBytes: body))?.message
      ?? (try? NumberReply(wireBytes: body))?.message
  }

  /// What a node announces; nil if it is none of these.
  static func output(_ body: [UInt8]) -> Text? {
    (try? ServiceNews(wireBytes: body))?.message ?? (try? ServedPiece(wireBytes: body))?.message
      ?? (try? Suspicion(wireBytes: body))?.message
  }

  /// What each node claims about itself, by the names of the fields.
  static func fieldNames(of node: Int, in program: String) -> [String] {
    guard node > GivenNodes.beside(program).count else {
      return program == "supervisor" && node > 1 ? InstanceStatus.fieldNames : []
    }
    return switch program {
    case "gateway": GatewayStatus.fieldNames
    case "bank": BankStatus.fieldNames
    case "proxy": ProxyStatus.fieldNames
    case "supervisor": SupervisorStatus.fieldNames
    default: CallerStatus.fieldNames
    }
  }

  private static func words(_ settings: BreakerSettings) -> Text {
    let limit: Text =
      switch settings.limit {
      case .inARow(let count): "opens when consecutive failures reach \(count)"
      case .share(let percent, let window, let least):
        "opens at \(percent)% failures in the last \(window) calls (minimum \(least) calls)"
      }
    return """
      \(limit), stays open \(settings.openMilliseconds) ms, probes to close \(settings.probes), timeout \
      \(settings.timeoutMilliseconds) ms, slow after \(settings.slowMilliseconds) ms
      """
  }

  private static func words(_ settings: ProxySettings) -> Text {
    """
    attempt timeout \(settings.attemptMilliseconds) ms, backoff \(settings.backoffMilliseconds) to \
    \(settings.longestBackoffMilliseconds) ms, retry budget \(settings.retryReserve) plus \
    \(settings.retryPercent)% of calls, \(settings.permits) permits, \(settings.places) queue slots
    """
  }

  private static func words(_ manner: Manner) -> Text {
    let calls: Text = manner.question.isEmpty ? "all other calls" : Text(verbatim: manner.question)
    var text: Text =
      switch manner.outcome {
      case .answers: "answer \(calls)"
      case .refuses: "refuse \(calls)"
      case .fails: "fail \(calls)"
      case .isSilent: "ignore \(calls)"
      case .isBusy: "reply busy to \(calls)"
      }
    if manner.milliseconds > 0 { text = "\(text), after \(manner.milliseconds) ms" }
    return manner.ask > 1 ? "\(text), from attempt \(manner.ask) on" : text
  }
}
