import Foundation
import Settings

/// The day from which a workbook counts its dates.
enum WorkbookEpoch {
  case from1900, from1904

  /// A number of days as `TypedDate` reads it. A whole number is a date alone, unless the cell shows a time.
  func text(ofDays days: Double, showsTime: Bool) -> String {
    let date = Date(
      timeIntervalSince1970: ((days - (self == .from1900 ? 25_569 : 24_107)) * 86_400).rounded())
    let text = TimeWords.text(date, in: .gmt) + ":" + TimeWords.seconds(of: date)
    return showsTime || days != days.rounded() ? text : String(text.prefix(10))
  }
}

/// A cell's number format (ECMA-376, 18.8.30), as far as it changes what the number means.
enum NumberFormat {
  case plain
  case date(showsTime: Bool)
  case timeOfDay
  case percentage
  /// An identifier such as 00000042 or 2027-0042. Nil stands for a digit.
  case digits([Character?])

  /// The format of each cell style.
  static func all(inStyles part: Data) throws(Table.Problem) -> [NumberFormat] {
    var custom: [String: NumberFormat] = [:]
    var (pending, ids): ([String], [String]) = ([], [])
    var areFormatsRead = false
    try XMLWalk.read(part) { name, attributes, _ in
      switch name {
      // Conditional styles have formats of their own, further down.
      case "numFmt" where !areFormatsRead:
        custom[attributes["numFmtId"] ?? ""] = NumberFormat(code: attributes["formatCode"] ?? "")
      case "xf": pending.append(attributes["numFmtId"] ?? "0")
      case "cellStyleXfs": pending = []
      case "cellXfs": (ids, areFormatsRead) = (pending, true)
      default: break
      }
    }
    return ids.map { custom[$0] ?? NumberFormat(builtIn: Int($0) ?? 0) }
  }

  /// Those above 26 are for East Asian languages.
  private init(builtIn id: Int) {
    self =
      switch id {
      case 9, 10: .percentage
      case 14...17, 27...31, 34...36, 50...58: .date(showsTime: false)
      case 22: .date(showsTime: true)
      case 18...21, 32, 33, 45...47: .timeOfDay
      default: .plain
      }
  }

  private init(code: String) {
    var (symbols, pattern): (String, [Character?]) = ("", [])
    for token in code.prefix(255).matches(of: /"([^"]*)"|\\(.)|\[[^\]]*\]|[_*].|(.)/) {
      if token.3 == ";" { break }
      symbols += token.3?.lowercased() ?? ""
      pattern += token.3 == "0" ? [nil] : (token.1 ?? token.2 ?? token.3 ?? "").map { $0 }
    }
    if symbols.contains("y") || symbols.contains("d") {
      self = .date(showsTime: symbols.contains("h"))
    } else if symbols.contains("h") {
      self = .timeOfDay
    } else if symbols.contains("%") {
      self = .percentage
    } else if symbols.count(where: { $0 == "0" }) >= 2, symbols.allSatisfy("0-".contains) {
      self = .digits(pattern)
    } else {
      self = .plain
    }
  }

  /// A number with the 15 significant digits that a spreadsheet keeps.
  static func decimal(_ number: Double) -> String { String(format: "%.15g", number) }

  /// The number as text; nil if this format does not change it.
  func text(of number: Double, epoch: WorkbookEpoch) -> String? {
    switch self {
    case .date(let showsTime) where (1...100_000).contains(number):
      return epoch.text(ofDays: number, showsTime: showsTime)
    case .timeOfDay where (0...100_000).contains(number):
      let text = epoch.text(ofDays: number < 1 ? 40_000 + number : number, showsTime: true)
      return number < 1 ? String(text.suffix(8)) : text
    case .percentage: return Self.decimal(100 * number) + "%"
    case .digits(let pattern) where (0..<1e15).contains(number):
      guard let whole = Int(exactly: number), let first = pattern.firstIndex(of: nil) else { return nil }
      var digits = String(whole)
      let shown = pattern.indices.reversed().map { index -> String in
        if let literal = pattern[index] { return String(literal) }
        // The first placeholder takes the digits that are left.
        return index == first && !digits.isEmpty ? digits : String(digits.popLast() ?? "0")
      }
      return shown.reversed().joined()
    case .plain, .date, .timeOfDay, .digits: return nil
    }
  }
}
