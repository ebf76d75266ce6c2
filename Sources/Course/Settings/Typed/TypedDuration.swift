import Foundation

/// Durations as people type them: "15 mins", "1.5h", "1 day 12 hours", "3일".
public enum TypedDuration {
  private static let units: [(seconds: Double, names: [Substring])] = [
    (1, ["s", "sec", "secs", "second", "seconds", "초"]),
    (60, ["m", "min", "mins", "minute", "minutes", "분"]),
    (3_600, ["h", "hr", "hrs", "hour", "hours", "시간"]), (86_400, ["d", "day", "days", "일"]),
    (604_800, ["w", "wk", "wks", "week", "weeks", "주", "주일"]),
  ]

  /// Returns the seconds that `text` means, or nil if it is not a duration. Only "0" needs no unit.
  public static func seconds(_ text: String) -> Int? {
    var rest = text.precomposedStringWithCompatibilityMapping.lowercased().trimmingCharacters(
      in: .whitespaces)[...]
    guard rest != "0" else { return 0 }
    var total = 0.0
    repeat {
      guard
        let match = rest.prefixMatch(of: /\+?([0-9]{1,6}(?:[.,][0-9]{1,2})?)\s*(\p{L}+)[.,]?\s*(?:and\s+)?/),
        let number = Double(match.1.replacing(",", with: ".")),
        let unit = units.first(where: { $0.names.contains(match.2) })
      else { return nil }
      total += number * unit.seconds
      rest = rest[match.range.upperBound...]
    } while !rest.isEmpty
    return total <= 3_650 * 86_400 ? Int(total.rounded()) : nil
  }
}
