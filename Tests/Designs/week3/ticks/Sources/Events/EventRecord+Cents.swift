import LabKit

extension EventRecord {
  /// The change of the balance, in either schema.
  var cents: Int {
    if schema == 1 { return amount * 100 }
    return kind == "withdrawn" ? -amount : amount
  }
}
