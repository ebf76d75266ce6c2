import LabKit

/// The latest intact answer for each part and user.
struct PieceCache: Hashable {
  private struct Key: Hashable {
    let part: PagePart
    let user: String
  }

  private struct Entry: Hashable {
    let text: String
    let requestedAt: Duration
  }

  private var entries: [Key: Entry] = [:]

  var count: Int { entries.count }

  mutating func store(_ text: String, _ part: PagePart, of user: String, requestedAt: Duration) {
    let key = Key(part: part, user: user)
    if let entry = entries[key], entry.requestedAt > requestedAt { return }
    entries[key] = Entry(text: text, requestedAt: requestedAt)
  }

  func section(_ part: PagePart, of user: String, at now: Duration) -> Section {
    guard let entry = entries[Key(part: part, user: user)] else { return .missing }
    return now - entry.requestedAt <= .seconds(GatewayBounds.keptSeconds) ? .kept(entry.text) : .missing
  }
}
