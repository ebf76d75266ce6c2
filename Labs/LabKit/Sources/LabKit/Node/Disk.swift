/// What a node has persisted and finds again when it starts.
public struct Disk: Sendable {
  /// The keys, in the order in which they came, and beside them the values.
  private(set) var names: [String] = []
  private(set) var values: [StoredValue] = []
  /// Where the values of keys are, once there are more than a few.
  private var places: [String: Int] = [:]
  private static let few = 16

  /// An empty disk, as on a first start.
  public init() {}

  /// The value last persisted under `key`, or nil if there is none.
  ///
  /// Stops the process if what is there is not a `Value`: a node that persisted one type and reads another is wrong.
  public func value<Value: Codable & Sendable>(_ type: Value.Type = Value.self, under key: String) -> Value? {
    Inspector.noteLookup(of: key)
    return stored(type, under: key)
  }

  /// The same for the engine, whose reads are not the node's.
  func stored<Value: Codable & Sendable>(_ type: Value.Type, under key: String) -> Value? {
    guard let place = place(of: key) else { return nil }
    switch values[place] {
    case .live(let value):
      // A cast alone would take an optional for what is in it. As bytes, in a process of its own, it is something else.
      guard Swift.type(of: value) == Value.self, let typed = value as? Value else {
        HostMessage.wrongType(under: key, held: Swift.type(of: value), asked: Value.self).trap()
      }
      return typed
    case .encoded(let bytes):
      do {
        return try WireCodec.decode(Value.self, from: bytes)
      } catch {
        HostMessage.undecodable(under: key, asked: Value.self, error).trap()
      }
    }
  }

  /// The keys that hold a value, sorted.
  public var keys: [String] { names.sorted() }

  mutating func set(_ value: StoredValue, under key: String) {
    if let place = place(of: key) {
      values[place] = value
      return
    }
    names.append(key)
    values.append(value)
    if values.count == Self.few + 1 {
      for (place, name) in names.enumerated() { places[name] = place }
    } else if values.count > Self.few {
      places[key] = values.count - 1
    }
  }

  private func place(of key: String) -> Int? {
    names.count > Self.few ? places[key] : names.firstIndex(of: key)
  }
}

/// A persisted value: as it is when node and engine share a process, as bytes when they do not.
@usableFromInline enum StoredValue: Sendable {
  case live(any Codable & Sendable)
  case encoded([UInt8])

  /// The value's bytes in LabKit's codec.
  func bytes() throws -> [UInt8] {
    switch self {
    case .live(let value): try WireCodec.encode(value)
    case .encoded(let bytes): bytes
    }
  }

  /// Adds them to a frame, behind their number. `memory` knows those of the value persisted under the same key before.
  func write(to frame: inout WireWriter, by coder: WireCoder, remembering memory: WireMemory) throws {
    switch self {
    case .live(let value): try coder.encode(value, remembering: memory, into: &frame)
    case .encoded(let bytes): frame.raw(bytes)
    }
  }
}
