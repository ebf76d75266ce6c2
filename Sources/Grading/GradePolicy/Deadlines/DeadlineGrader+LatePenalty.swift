import Foundation
import Localization
import Platform
import Settings

/// What lateness costs: see `grace`, `free_days`, `percent_a_day` and `max_penalty` in the manual's Settings.
extension DeadlineGrader {
  /// Percentages are computed in hundredths of a percent.
  private static let hundredPercent: Int = 10_000

  private var dailyRate: Int { Int((rules.percentADay * 100).rounded()) }
  private var maxRate: Int { Int((rules.maxPenaltyPercent * 100).rounded()) }

  func addLatePenalty(received: Date, to grade: inout Grade) {
    guard let due = deadline.due, received > due else { return }
    let lateSeconds = Int(received.timeIntervalSince(due).rounded(.up))
    let lateness: Text = "\(TimeWords.duration(seconds: lateSeconds)) late"

    // Days are counted from the end of the grace period, and a started day counts in full.
    let graceEnd = TimeWords.adding(rules.graceSeconds, to: due, in: settings.timeZone)
    guard received > graceEnd else {
      grade.notes.append(
        "\(lateness), within the grace of \(TimeWords.duration(seconds: rules.graceSeconds))")
      return
    }
    let lateDays = TimeWords.daysBegun(from: graceEnd, to: received, in: settings.timeZone)

    // Free days are spent first, but only if lateness would cost something.
    let earned = grade.sum { _ in true }
    let wouldCostPoints = dailyRate > 0 && maxRate > 0 && earned > 0
    grade.freeDaysSpent = wouldCostPoints ? min(lateDays, freeDays) : 0
    if grade.freeDaysSpent > 0 {
      grade.notes.append("\(lateness), \(grade.freeDaysSpent) of \(freeDays) free days spent")
    }

    if let penalty = penalty(forDays: lateDays - grade.freeDaysSpent, earned: earned, lateness: lateness) {
      grade.parts.append(penalty)
    } else if grade.freeDaysSpent == 0 {
      grade.notes.append(lateness)
    }
  }

  /// Each day costs a percentage of the earned points, up to the maximum. Nil if that comes to 0 %.
  private func penalty(forDays days: Int, earned: Int, lateness: Text) -> Grade.Part? {
    let rate = min(days * dailyRate, maxRate)
    guard rate > 0 else { return nil }
    let points = Decimals.text(hundredths: earned)
    let isCapped = rate < min(days * dailyRate, Self.hundredPercent)
    return Grade.Part(
      kind: .late,
      words: isCapped
        ? "\(lateness): the maximum penalty, \(Decimals.text(hundredths: maxRate)) % of \(points)"
        : "\(lateness): \(days) × \(Decimals.text(hundredths: dailyRate)) % of \(points)",
      hundredths: -earned.scaled(by: rate, over: Self.hundredPercent))
  }
}
