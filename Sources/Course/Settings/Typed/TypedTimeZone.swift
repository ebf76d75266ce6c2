import Foundation
import Platform

/// Why something that a person typed is not understood, as the rest of a sentence about it: "is ambiguous: …".
public struct TypingProblem: Error, Equatable, CustomStringConvertible {
  /// The cause, and what to type instead.
  public let description: String

  init(_ description: String) { self.description = description }
}

/// Time zones as people type them: "Asia/Seoul", "Seoul", "KST", "UTC+9".
public enum TypedTimeZone {
  /// People write "EST" in summer too, so an abbreviation means its region and not a fixed offset.
  private static let aliases: [String: [String]] = [
    "GMT": ["z", "utc", "gmt"],
    "Asia/Seoul": ["kst", "korea", "korea standard time", "서울", "한국", "한국 표준시", "한국 시간"],
    "Asia/Tokyo": ["jst", "japan"], "Asia/Singapore": ["sgt"], "Asia/Hong_Kong": ["hkt"],
    "America/New_York": ["et", "est", "edt", "eastern", "eastern time"],
    "America/Chicago": ["ct", "cdt", "central", "central time"],
    "America/Denver": ["mt", "mdt", "mountain", "mountain time"],
    "America/Los_Angeles": ["pt", "pst", "pdt", "pacific", "pacific time"],
    "Europe/Berlin": ["cet", "cest", "mez", "mesz"], "Australia/Sydney": ["aedt"],
    // "Anywhere on Earth". The sign of these zones is inverted.
    "Etc/GMT+12": ["aoe"],
  ]

  private static let ambiguous: [String: String] = [
    "cst": "America/Chicago or Asia/Shanghai", "ist": "Asia/Kolkata, Europe/Dublin or Asia/Jerusalem",
    "bst": "Europe/London or Asia/Dhaka", "ast": "America/Halifax or Asia/Riyadh",
    "mst": "America/Denver or America/Phoenix", "aest": "Australia/Sydney or Australia/Brisbane",
  ]

  /// Returns the zone that `text` names.
  public static func parse(_ text: String) throws(TypingProblem) -> TimeZone {
    let word = text.trimmingCharacters(in: .whitespaces).lowercased()
    if let choices = ambiguous[word] { throw TypingProblem("is ambiguous: write \(choices)") }
    if let match = word.wholeMatch(of: /(?:utc|gmt)? ?([+-])([0-9]{1,2})(?::?([0-5][0-9]))?/),
      let hours = Int(match.2), hours <= 14
    {
      let seconds = hours * 3_600 + (match.3.flatMap { Int($0) } ?? 0) * 60
      if let zone = TimeZone(secondsFromGMT: match.1 == "-" ? -seconds : seconds) { return zone }
    }
    if let zone = TimeZone(identifier: aliases.first { $0.value.contains(word) }?.key ?? text) { return zone }
    let known = TimeZone.knownTimeZoneIdentifiers
    let place = "/" + word.replacing(" ", with: "_")
    let found = known.filter { ("/" + $0.lowercased()).hasSuffix(place) }
    if found.count == 1, let zone = TimeZone(identifier: found[0]) { return zone }
    let near = found.first ?? NearestName.of(text, among: known)
    throw TypingProblem(
      "is not a time zone. " + (near.map { "Did you mean: \($0)" } ?? "Write one such as Asia/Seoul or UTC+9")
    )
  }
}
