/// The order in which one student's submissions came in. A server's clock can step back, but its receipt numbers only rise.
extension [Submission] {
  /// These submissions, which are in the order of their times, with the uploads among them in the order of their receipts.
  package var inOrderOfArrival: [Submission] {
    let places = indices.filter { self[$0].orderingReceipt != nil }
    guard places.count > 1 else { return self }
    let uploads = places.map { self[$0] }.sorted { $0.orderingReceipt ?? 0 < $1.orderingReceipt ?? 0 }
    var ordered = self
    for (place, upload) in zip(places, uploads) { ordered[place] = upload }
    return ordered
  }

  /// Those that did not come after a time or, if both are uploads, after a receipt. They are in the order of arrival.
  package func upTo(milliseconds: Int, receipt: Int64?) -> [Submission] {
    inOrderOfArrival.filter { $0.isNoLater(thanMilliseconds: milliseconds, receipt: receipt) }
  }
}

extension Submission {
  /// A time that the instructor has corrected gives the order instead.
  fileprivate var orderingReceipt: Int64? { timeSource == .server ? receipt : nil }

  /// Whether its receipt is before another's; nil unless the server's receipts give the order of both.
  package func hasEarlierReceipt(than other: Submission) -> Bool? {
    guard let own = orderingReceipt, let others = other.orderingReceipt else { return nil }
    return own < others
  }

  /// Whether it did not come after a time or, if both are uploads, after a receipt.
  package func isNoLater(thanMilliseconds milliseconds: Int, receipt: Int64?) -> Bool {
    guard let own = orderingReceipt, let receipt else { return receivedMilliseconds <= milliseconds }
    return own <= receipt
  }
}
