#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// The calls that led to an effect. `lab` turns them into source lines.
enum CallStack {
  private typealias Backtrace = @convention(c) (UnsafeMutablePointer<UInt>, Int32) -> Int32

  private static let maxFrames: Int = 24
  private static let backtrace: Backtrace? = dlsym(nil, "backtrace").map {
    unsafeBitCast($0, to: Backtrace.self)
  }
  /// The handle of the main program points at its link map, whose first field is the load address.
  private static let loadAddress: UInt = dlopen(nil, RTLD_LAZY)?.load(as: UInt.self) ?? 0

  /// The return addresses inside the program, innermost first, as offsets from its load address.
  static func current() -> [UInt] {
    guard ForeignRuntime.current == nil else { return [] }
    var addresses = [UInt](repeating: 0, count: maxFrames)
    let count = backtrace?(&addresses, Int32(maxFrames)) ?? 0
    return addresses.prefix(Int(count)).map { $0 &- loadAddress }.filter { $0 < 1 << 30 }
  }
}
