import Glibc

/// Processor time by the kernel's clocks, which count nanoseconds; `/proc` counts in steps of ten milliseconds.
package enum ProcessorTime {
  /// What a process has used so far, this one unless another is named; zero for one that is gone.
  package static func seconds(of process: pid_t = 0) -> Double {
    var (clock, time) = (clockid_t(), timespec())
    guard clock_getcpuclockid(process, &clock) == 0, clock_gettime(clock, &time) == 0 else { return 0 }
    return Double(time.tv_sec) + Double(time.tv_nsec) / 1_000_000_000
  }

  /// What a process and its children have used, also those that have ended. The latter are counted in clock ticks.
  package static func seconds(withChildrenOf process: pid_t) -> Double {
    let fields = KernelFile.lines(of: "/proc/\(process)/stat").last?.utf8.split(separator: UInt8(ascii: ")"))
      .last?
      .split(separator: UInt8(ascii: " "))
    let ticks = (fields ?? []).dropFirst(13).prefix(2).compactMap { Int(Substring($0)) }.reduce(0, +)
    return Double(ticks) / Double(max(1, sysconf(Int32(_SC_CLK_TCK))))
      + ([process] + ProcessTree.children(of: process)).reduce(0) { $0 + seconds(of: $1) }
  }
}
