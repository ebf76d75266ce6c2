import Glibc

/// The machine's clocks, as nodes are told them.
package enum Clock {
  /// Never goes backwards, and goes on while `lab` does not run.
  package static var uptimeMicroseconds: Int { read(CLOCK_MONOTONIC) }

  /// Since 1970.
  package static var wallMicroseconds: Int { read(CLOCK_REALTIME) }

  private static func read(_ clock: clockid_t) -> Int {
    var time = timespec()
    clock_gettime(clock, &time)
    return time.tv_sec * 1_000_000 + time.tv_nsec / 1_000
  }
}
