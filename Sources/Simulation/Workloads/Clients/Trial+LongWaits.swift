import LabKit
import Runner

extension Trial {
  private static let bursts: Int = 5
  private static let burstMilliseconds: Int = 120

  /// Lets a long time pass. In a full seed, clients work in a few short bursts meanwhile, because constant work would cost
  /// too much processor time.
  ///
  /// - Parameter idle: Lets the time between two bursts pass; nil to just advance it.
  package func wait(
    milliseconds: Int, idle: ((_ milliseconds: Int) throws -> Void)? = nil,
    work: (_ milliseconds: Int) throws -> Void
  ) throws {
    let idle = idle ?? advance(milliseconds:)
    guard fullSeed != nil else { return try idle(milliseconds) }
    let slice = milliseconds / Self.bursts
    let burst = min(Self.burstMilliseconds, slice)
    try withoutHandOver {
      for _ in 0..<Self.bursts {
        let before = choices.next(in: 0...slice - burst)
        try idle(before)
        try work(burst)
        try idle(slice - burst - before)
      }
    }
  }
}
