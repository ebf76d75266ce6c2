/// Points are whole hundredths, so that no sum of them is ever off by a rounding.
public enum Decimals {
  /// "85", "-2.5", "0.25"
  public static func text(hundredths: Int) -> String {
    let (whole, rest) = abs(hundredths).quotientAndRemainder(dividingBy: 100)
    let sign = hundredths < 0 ? "-" : ""
    if rest == 0 { return "\(sign)\(whole)" }
    return rest % 10 == 0 ? "\(sign)\(whole).\(rest / 10)" : "\(sign)\(whole).\(rest / 10)\(rest % 10)"
  }

  /// Always two decimals: "85.00"
  public static func fixed(hundredths: Int) -> String {
    let (whole, rest) = abs(hundredths).quotientAndRemainder(dividingBy: 100)
    return "\(hundredths < 0 ? "-" : "")\(whole).\(rest / 10)\(rest % 10)"
  }

  /// The hundredths that a text means; nil if it is no number with up to two decimals.
  public static func hundredths(_ text: String) -> Int? {
    var digits = text.replacing("\u{2212}", with: "-")[...]
    let isNegative = digits.first == "-"
    if let sign = digits.first, "+-".contains(sign) { digits.removeFirst() }
    let parts = digits.split(separator: ".", omittingEmptySubsequences: false)
    guard let whole = parts.first, parts.count <= 2, !whole.isEmpty, whole.count < 10,
      digits.allSatisfy({ $0 == "." || ("0"..."9").contains($0) })
    else { return nil }
    let decimals = parts.count == 2 ? parts[1] : "0"
    guard (1...2).contains(decimals.count), let units = Int(whole), let rest = Int(decimals) else {
      return nil
    }
    let value = units * 100 + (decimals.count == 1 ? rest * 10 : rest)
    return isNegative ? -value : value
  }
}
