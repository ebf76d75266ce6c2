extension Int {
  /// "1 student", "2 students"
  package func counted(_ noun: String) -> String { "\(self) \(noun)\(self == 1 ? "" : "s")" }

  /// "20 MB"
  package var megabytes: String { "\((self / 1_000_000).grouped) MB" }

  /// "50,000"
  package var grouped: String {
    var digits = String(magnitude)
    var place = digits.endIndex
    while digits.distance(from: digits.startIndex, to: place) > 3 {
      place = digits.index(place, offsetBy: -3)
      digits.insert(",", at: place)
    }
    return (self < 0 ? "-" : "") + digits
  }
}

extension [String] {
  /// The first few, and how many more there are.
  package func abbreviated(to count: Int = 8) -> String {
    prefix(count).joined(separator: ", ") + (self.count > count ? " and \(self.count - count) more" : "")
  }
}
