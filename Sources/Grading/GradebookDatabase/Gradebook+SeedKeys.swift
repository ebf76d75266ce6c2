import Foundation
import GRDB

/// The secret that the seeds of a class are made from, one a week.
public struct SeedKey: Sendable, Equatable, Codable {
  /// Names the key without giving it away.
  public var id: String
  public var week: String
  /// 32 random bytes.
  public var secret: Data
}

extension Gradebook {
  /// The key in use for a week; the first call makes it, from the system's random source.
  public func seedKey(week: String) throws -> SeedKey {
    if let key = try seedKeys(week: week).last { return key }
    return try write { database in
      try Self.seedKeys(week: week, in: database).last
        ?? insert(Self.randomKey(week: week), reason: "first use", in: database)
    }
  }

  /// The key that some files are graded with: the one that they were first graded with, if they were. A newer key is for what
  /// comes after the seeds of the older one have been shown.
  public func seedKey(week: String, digest: String) throws -> SeedKey {
    let first = try read { database in
      try String.fetchOne(
        database, sql: "SELECT seedKey FROM attempt WHERE week = ? AND digest = ? ORDER BY id LIMIT 1",
        arguments: [week, digest])
    }
    return try seedKeys(week: week).first { $0.id == first } ?? seedKey(week: week)
  }

  /// Whether anything was graded with a key.
  public func isUsed(_ key: SeedKey) throws -> Bool {
    try read { database in
      let sql = "SELECT EXISTS (SELECT 1 FROM attempt WHERE seedKey = ?)"
      return try Bool.fetchOne(database, sql: sql, arguments: [key.id]) == true
    }
  }

  /// Puts a new key in the place of the one in use, because what the old one gave has been shown.
  public func renewSeedKey(week: String, reason: String) throws -> SeedKey {
    try write { database in try insert(Self.randomKey(week: week), reason: reason, in: database) }
  }

  /// Brings in the key of another gradebook of the same class, so that both grade with the same seeds.
  public func adopt(_ key: SeedKey) throws {
    try write { database in
      guard try !Self.seedKeys(week: key.week, in: database).contains(where: { $0.id == key.id }) else {
        return
      }
      _ = try insert(key, reason: "brought in from another gradebook", in: database)
    }
  }

  /// All keys that a week has had, the one in use last: what was graded with an old one can be run again.
  public func seedKeys(week: String) throws -> [SeedKey] {
    try read { try Self.seedKeys(week: week, in: $0) }
  }

  private static func seedKeys(week: String, in database: Database) throws -> [SeedKey] {
    try Row.fetchAll(
      database, sql: "SELECT id, week, secret FROM seedKey WHERE week = ? ORDER BY change", arguments: [week]
    ).map { SeedKey(id: $0[0], week: $0[1], secret: $0[2]) }
  }

  private static func randomKey(week: String) -> SeedKey {
    var random = SystemRandomNumberGenerator()
    let secret = Data((0..<32).map { _ in UInt8.random(in: 0...255, using: &random) })
    return SeedKey(id: UUID().uuidString, week: week, secret: secret)
  }

  private func insert(_ key: SeedKey, reason: String, in database: Database) throws -> SeedKey {
    let change = try log(
      .newKey, week: key.week, "seeds come from key \(key.id.prefix(8))", reason: reason, in: database)
    try database.execute(
      sql: "INSERT INTO seedKey (id, change, week, secret) VALUES (?, ?, ?, ?)",
      arguments: [key.id, change, key.week, key.secret])
    return key
  }
}
