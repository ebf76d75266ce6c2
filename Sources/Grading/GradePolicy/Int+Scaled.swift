extension Int {
  /// This number times a fraction, rounded to the nearest integer, and up at a half.
  func scaled(by numerator: Int, over denominator: Int) -> Int {
    (2 * self * numerator + denominator) / (2 * denominator)
  }
}
