import LabKit

/// The versions of a key, with a version vector per client. A write is a record too, so storing it is a merge.
struct Record: Hashable, Codable, Sendable {
  var siblings: [StoreVersion] = []
  /// The greatest write number seen from each client.
  var seen: [Int: Int] = [:]
  /// The newest linearizable put. Other puts do not change it.
  var register: Register?

  var isEmpty: Bool { seen.isEmpty }
  var context: CausalContext { CausalContext(seen) }
  /// What a linearizable get returns.
  var current: [StoreVersion] { register.map { [$0.version] } ?? siblings.suffix(1) }

  static func write(_ version: StoreVersion, knowing context: CausalContext) -> Record {
    var seen = context.content(as: [Int: Int].self) ?? [:]
    seen[version.write.client] = max(seen[version.write.client] ?? 0, version.write.number)
    return Record(siblings: [version], seen: seen)
  }

  /// The linearizable put that replaces everything in this record.
  func replaced(by version: StoreVersion) -> Record {
    var record = Record.write(version, knowing: context)
    record.register = Register(counter: (register?.counter ?? 0) + 1, version: version)
    return record
  }

  func covers(_ write: WriteID) -> Bool { write.number <= seen[write.client] ?? -1 }

  mutating func merge(_ other: Record) {
    let kept = siblings.filter { other.siblings.contains($0) || !other.covers($0.write) }
    let added = other.siblings.filter { !covers($0.write) }
    siblings = (kept + added).sorted { $0.write < $1.write }
    seen.merge(other.seen, uniquingKeysWith: max)
    if other.register?.isNewer(than: register) == true { register = other.register }
  }
}
