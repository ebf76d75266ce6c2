/// Waits for work that may take long, as long as it goes on: each step of it gives it the same time once more.
package struct Patience: Sendable {
  private let limitMicroseconds: Int
  private var progress = Int.min
  private var endMicroseconds = 0

  package init(limitMicroseconds: Int) { self.limitMicroseconds = limitMicroseconds }

  /// Whether nothing has gone on for too long.
  ///
  /// - Parameter progress: how far the work is. Only more than ever before counts as a step.
  package mutating func isOver(progress: Int, at microseconds: Int) -> Bool {
    if progress > self.progress {
      self.progress = progress
      endMicroseconds = microseconds + limitMicroseconds
    }
    return microseconds > endMicroseconds
  }
}
