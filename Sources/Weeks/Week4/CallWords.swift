import LabKit

/// What the clients and nodes of week 4 say, in words, and what its nodes are.
enum CallWords {
  /// A request; nil if it is none of these.
  static func request(_ body: [UInt8]) -> String? {
    if let request = try? CallerRequest(wireBytes: body) {
      return switch request {
      case .use(let settings): words(settings)
      case .call(let service, let question): "call n\(service.number) with \(question)"
      }
    }
    if let request = try? ProxyRequest(wireBytes: body) {
      return switch request {
      case .use(let settings): words(settings)
      case .call(let call): "\(call), route \(call.route.map { "n\($0.number)" }.joined(separator: ", "))"
      }
    }
    return (try? Manner(wireBytes: body)).map(words)
      ?? (try? PageRequest(wireBytes: body))?.description
      ?? (try? InstanceMood(wireBytes: body))?.description
      ?? (try? BankRequest(wireBytes: body))?.description
      ?? (try? UpgradeRequest(wireBytes: body))?.description
      ?? (try? NumberRequest(wireBytes: body))?.description
  }

  /// An answer; nil if it is none of these.
  static func reply(_ body: [UInt8]) -> String? {
    if (try? MannerNoted(wireBytes: body)) != nil { return "behavior set" }
    return (try? CallerReply(wireBytes: body))?.description
      ?? (try? ProxyReply(wireBytes: body))?.description
      ?? (try? Page(wireBytes: body))?.description
      ?? (try? BankReply(wireBytes: body))?.description
      ?? (try? Upgraded(wireBytes: body))?.description
      ?? (try? NumberReply(wireBytes: body))?.description
  }

  /// What a node announces; nil if it is none of these.
  static func output(_ body: [UInt8]) -> String? {
    (try? ServiceNews(wireBytes: body))?.description ?? (try? ServedPiece(wireBytes: body))?.description
      ?? (try? Suspicion(wireBytes: body))?.description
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

  private static func words(_ settings: BreakerSettings) -> String {
    let limit =
      switch settings.limit {
      case .inARow(let count): "opens when consecutive failures reach \(count)"
      case .share(let percent, let window, let least):
        "opens at \(percent)% failures in the last \(window) calls (minimum \(least) calls)"
      }
    return "\(limit), stays open \(settings.openMilliseconds) ms, probes to close \(settings.probes), "
      + "timeout \(settings.timeoutMilliseconds) ms, slow after \(settings.slowMilliseconds) ms"
  }

  private static func words(_ settings: ProxySettings) -> String {
    "attempt timeout \(settings.attemptMilliseconds) ms, backoff \(settings.backoffMilliseconds) "
      + "to \(settings.longestBackoffMilliseconds) ms, retry budget \(settings.retryReserve) plus "
      + "\(settings.retryPercent)% of calls, \(settings.permits) permits, \(settings.places) queue "
      + "slots"
  }

  private static func words(_ manner: Manner) -> String {
    let calls = manner.question.isEmpty ? "all other calls" : manner.question
    let outcome =
      switch manner.outcome {
      case .answers: "answer \(calls)"
      case .refuses: "refuse \(calls)"
      case .fails: "fail \(calls)"
      case .isSilent: "ignore \(calls)"
      case .isBusy: "reply busy to \(calls)"
      }
    return outcome
      + (manner.milliseconds > 0 ? ", after \(manner.milliseconds) ms" : "")
      + (manner.ask > 1 ? ", from attempt \(manner.ask) on" : "")
  }
}
