import Glibc

/// Processor time by the kernel's clocks, which count nanoseconds; `/proc` counts in steps of ten milliseconds.
package enum ProcessorTime {
  /// What a process has used so far, this one unless another is named; zero for one that is gone.
  package static func seconds(of process: pid_t = 0) -> Double {
    var (clock, time) = (clockid_t(), timespec())
    guard clock_getcpuclockid(process, &clock) == 0, clock_gettime(clock, &time) == 0 else { return 0 }
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1_000_000_000
  }
}
