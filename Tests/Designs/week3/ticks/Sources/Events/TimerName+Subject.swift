import LabKit

extension TimerName {
  static let tick: TimerName = "tick"

  /// A timer for one order, customer or call.
  init(_ purpose: String, for subject: String) { self.init("\(purpose) \(subject)") }

  var purpose: String { String(text.prefix { $0 != " " }) }
  var subject: String { String(text.drop { $0 != " " }.dropFirst()) }
}
