import Foundation
import LabKit

/// An order event in the JSON form that Kafka clients see. In the log it is a line of text.
struct ShopEvent: Codable {
  /// Larger numbers could overflow a service's totals.
  static let quantities: ClosedRange<Int> = 1...1_000_000
  private static let amounts: ClosedRange<Int> = 0...1_000_000_000_000

  private let type: String
  private let id: String
  private var user: String?
  private var item: String?
  private var quantity: Int?
  private var cents: Int?

  /// The JSON of a record, or nil if the record is not an event.
  static func json(of record: LogRecord) -> String? {
    let event: ShopEvent
    switch OrderEvent(record) {
    case .placed(let placed)?:
      event = ShopEvent(
        type: "placed", id: placed.id, user: placed.user.fromWord, item: placed.order.item.fromWord,
        quantity: placed.order.quantity, cents: placed.cents)
    case .cancelled(let id)?: event = ShopEvent(type: "cancelled", id: id)
    case .returned(let id)?: event = ShopEvent(type: "returned", id: id)
    case nil: return nil
    }
    let encoder = JSONEncoder()
    encoder.outputFormatting = [.sortedKeys, .withoutEscapingSlashes]
    return (try? encoder.encode(event)).map { String(decoding: $0, as: UTF8.self) }
  }

  /// The event in some JSON, or nil if it is malformed.
  static func event(in json: String) -> OrderEvent? {
    guard let event = try? JSONDecoder().decode(Self.self, from: Data(json.utf8)), !event.id.isEmpty else {
      return nil
    }
    if event.type == "cancelled" { return .cancelled(id: event.id) }
    if event.type == "returned" { return .returned(id: event.id) }
    guard event.type == "placed", let user = event.user, let item = event.item, !item.isEmpty,
      let quantity = event.quantity, quantities.contains(quantity), let cents = event.cents,
      amounts.contains(cents)
    else { return nil }
    return .placed(
      PlacedOrder(
        id: event.id, user: user.asWord, key: "", order: Order(item: item.asWord, quantity: quantity),
        cents: cents))
  }
}

extension String {
  /// The text without spaces, which separate the fields of an event in the log.
  var asWord: String { replacingOccurrences(of: "%", with: "%25").replacingOccurrences(of: " ", with: "%20") }
  /// The inverse of `asWord`.
  var fromWord: String { removingPercentEncoding ?? self }
}
