import Localization

/// What can be done to a live cluster from outside: by the commands, and by the page.
public enum ControlRequest: Sendable, Equatable {
  case partition([[Int]])
  case heal
  case kill(Int)
  case restart(Int)
  case pause(Int)
  case resume(Int)
  case slow(Int, delayMilliseconds: Int)
  case drop(Int, Int, lossPercent: Int)
  case down
}

/// Why a cluster does not do what it was asked for, in words that say what was expected.
public struct ControlRefusal: Error, Sendable, Equatable, TextConvertible {
  /// The reason.
  public let text: Text
  init(_ text: Text) { self.text = text }
}

extension ControlRequest: Codable {
  private enum Key: String, CodingKey, CaseIterable {
    case action, groups, node, from, to, delayMilliseconds, lossPercent
  }

  private enum Action: String, CaseIterable {
    case partition, heal, kill, restart, pause, resume, slow, drop, down
  }

  public init(from decoder: any Decoder) throws {
    let values = try decoder.container(keyedBy: Key.self)
    let word = try values.decode(String.self, forKey: .action)
    guard let action = Action(rawValue: word) else {
      let known = Action.allCases.map(\.rawValue).joined(separator: ", ")
      throw ControlRefusal("there is no action \"\(word)\". There are: \(known)")
    }
    func number(_ key: Key) throws -> Int { try values.decode(Int.self, forKey: key) }
    self =
      switch action {
      case .partition: .partition(try values.decode([[Int]].self, forKey: .groups))
      case .heal: .heal
      case .kill: .kill(try number(.node))
      case .restart: .restart(try number(.node))
      case .pause: .pause(try number(.node))
      case .resume: .resume(try number(.node))
      case .slow: .slow(try number(.node), delayMilliseconds: try number(.delayMilliseconds))
      case .drop: .drop(try number(.from), try number(.to), lossPercent: try number(.lossPercent))
      case .down: .down
      }
  }

  public func encode(to encoder: any Encoder) throws {
    var values = encoder.container(keyedBy: Key.self)
    func write(_ action: Action, _ numbers: KeyValuePairs<Key, Int> = [:]) throws {
      try values.encode(action.rawValue, forKey: .action)
      for (key, number) in numbers { try values.encode(number, forKey: key) }
    }
    switch self {
    case .partition(let groups):
      try write(.partition)
      try values.encode(groups, forKey: .groups)
    case .heal: try write(.heal)
    case .kill(let node): try write(.kill, [.node: node])
    case .restart(let node): try write(.restart, [.node: node])
    case .pause(let node): try write(.pause, [.node: node])
    case .resume(let node): try write(.resume, [.node: node])
    case .slow(let node, let delay): try write(.slow, [.node: node, .delayMilliseconds: delay])
    case .drop(let from, let to, let percent):
      try write(.drop, [.from: from, .to: to, .lossPercent: percent])
    case .down: try write(.down)
    }
  }
}
