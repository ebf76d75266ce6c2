import Foundation

/// Dates as people and platforms write them: "2026-12-20 23:59", "2026. 12. 20. 오후 11:59", "Dec 20, 2026 11:59 PM KST".
public enum TypedDate {
  private struct Clock {
    var (hour, minute, second) = (23, 59, 59)
  }

  private static let notDate = TypingProblem("is not a date. Write it like this: 2026-10-05 23:59")
  private static let months = [
    "january", "february", "march", "april", "may", "june", "july", "august", "september", "october",
    "november",
    "december",
  ]
  private static let weekdays = [
    "monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday",
  ]
  private static let fillers: Set<Substring> = [
    "at", "of", "on", "st", "nd", "rd", "th", "년", "월", "화", "수", "목", "금", "토", "일", "까지",
  ]

  /// Returns the moment that `text` names, in `timeZone` unless it names another.
  ///
  /// A time without seconds means the end of that minute. A date without a time, or with 24:00, means the end of that day.
  public static func parse(_ text: String, in timeZone: TimeZone) throws(TypingProblem) -> Date {
    guard text.count <= 100 else { throw notDate }
    var rest = text.precomposedStringWithCompatibilityMapping.lowercased()
      .replacing(/([0-9])t([0-9])/) { "\($0.1) \($0.2)" }
      .replacing(/noon|정오/, with: "12:00").replacing(/midnight|자정/, with: "24:00")
    var zone = timeZone
    var clock = Clock()
    if let (found, range) = try findClock(in: rest) {
      clock = found
      let after = rest[range.upperBound...].trimmingCharacters(in: CharacterSet(charactersIn: " ()"))
      // What follows the time is a zone, unless the time came first.
      if rest[..<range.lowerBound].contains(where: \.isNumber), !after.isEmpty, after != "까지" {
        do { zone = try TypedTimeZone.parse(after) } catch {
          throw TypingProblem("ends in \"\(after)\", which \(error)")
        }
        rest = String(rest[..<range.lowerBound])
      } else {
        rest.replaceSubrange(range, with: " ")
      }
    }
    let (year, month, day) = try day(in: rest, zone: &zone)
    let calendar = TimeWords.calendar(zone)
    let parts = DateComponents(
      year: year, month: month, day: day, hour: clock.hour, minute: clock.minute, second: clock.second)
    guard (1...12).contains(month), (1...31).contains(day), let date = calendar.date(from: parts),
      calendar.component(.day, from: date) == day
    else { throw TypingProblem("names a day that does not exist. Write it like this: 2026-10-05 23:59") }
    return date
  }

  /// Whether a date names its own zone, so that it means the same moment in every course.
  package static func namesZone(_ text: String) -> Bool {
    let zones = [0, 3_600].compactMap(TimeZone.init(secondsFromGMT:))
    let readings = zones.compactMap { try? parse(text, in: $0) }
    return Set(readings).count == 1
  }

  private static func findClock(in text: String) throws(TypingProblem) -> (Clock, Range<String.Index>)? {
    let withColon =
      /(오전|오후)?\s*([0-9]{1,2}):([0-9]{2})(?::([0-9]{2})(?:[.,][0-9]+)?)?(?:\s*([ap])\.?m\.?|\s*(오전|오후))?/
    let korean = /(오전|오후|밤)?\s*([0-9]{1,2})시(?:\s*([0-9]{1,2})분)?(?:\s*([0-9]{1,2})초)?/
    let range: Range<String.Index>
    let numbers: [Substring?]
    let half: Substring?
    if let match = text.firstMatch(of: withColon) {
      (range, numbers, half) = (match.range, [match.2, match.3, match.4], match.1 ?? match.5 ?? match.6)
    } else if let match = text.firstMatch(of: korean) {
      (range, numbers, half) = (match.range, [match.2, match.3, match.4], match.1)
    } else if let match = text.firstMatch(of: /([0-9]{1,2})\s*([ap])\.?m\.?/) {
      (range, numbers, half) = (match.range, [match.1, nil, nil], match.2)
    } else {
      return nil
    }
    let values = numbers.map { $0.flatMap { Int($0) } }
    var clock = Clock()
    (clock.hour, clock.minute, clock.second) = (values[0] ?? 0, values[1] ?? 0, values[2] ?? 59)
    let isMorning = half == "a" || half == "오전"
    if half == "밤", clock.hour == 12 {
      clock.hour = 24
    } else if half != nil, clock.hour <= 12 {
      clock.hour = clock.hour % 12 + (isMorning ? 0 : 12)
    } else if isMorning {
      throw notDate
    }
    if clock.hour == 24, clock.minute == 0 { return (Clock(), range) }
    guard clock.hour < 24, clock.minute < 60, clock.second < 60 else { throw notDate }
    return (clock, range)
  }

  private static func day(
    in text: String, zone: inout TimeZone
  ) throws(TypingProblem) -> (year: Int, month: Int, day: Int) {
    var numbers: [Substring] = []
    var month: Int?
    // Moodle writes "5 10월 2026" in Korean.
    for match in text.matches(of: /([0-9]{1,2})\s*월(?!요)|[0-9]+|\p{L}+/) {
      let word = match.0
      if let number = match.1 {
        month = Int(number)
      } else if word.first?.isNumber == true {
        numbers.append(word)
      } else if word.count >= 3, let index = months.firstIndex(where: { $0.hasPrefix(word) }) {
        month = index + 1
      } else if !fillers.contains(word), !word.hasSuffix("요일"),
        !(word.count >= 3 && weekdays.contains { $0.hasPrefix(word) })
      {
        guard let named = try? TypedTimeZone.parse(String(word)) else { throw notDate }
        zone = named
      }
    }
    if numbers.count == 1, month == nil, numbers[0].count == 8 {
      numbers = [numbers[0].prefix(4), numbers[0].dropFirst(4).prefix(2), numbers[0].suffix(2)]
    }
    guard let yearIndex = numbers.firstIndex(where: { $0.count == 4 }), let year = Int(numbers[yearIndex])
    else {
      guard numbers.count + (month == nil ? 0 : 1) >= 2 else { throw notDate }
      throw TypingProblem("needs a four-digit year. Write it like this: 2026-10-05 23:59")
    }
    numbers.remove(at: yearIndex)
    let others = numbers.compactMap { $0.count <= 2 ? Int($0) : nil }
    guard others.count == numbers.count, others.count == (month == nil ? 2 : 1),
      yearIndex != 1 || month != nil
    else { throw notDate }
    if let month { return (year, month, others[0]) }
    let (first, second) = (others[0], others[1])
    if yearIndex == 0 || second > 12 || first == second { return (year, first, second) }
    let hasDots = text.contains(/[0-9]\. ?[0-9]{1,2}\. ?[0-9]{4}/)
    guard hasDots || first > 12 || min(first, second) == 0 else {
      throw TypingProblem(
        "is ambiguous: it can mean \(months[first - 1].capitalized) \(second) or \(first) "
          + "\(months[second - 1].capitalized). Write the year first, then the month: 2026-10-05 23:59")
    }
    return (year, second, first)
  }
}
