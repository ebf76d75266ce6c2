#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// Sends `lab` a copy of the newest trace records before each handler, so that they survive if the handler does not return.
struct TracePreview {
  static let isRequested: Bool = getenv("LAB_PREVIEW") != nil
  private static let frameTag: UInt8 = 33

  private var output: PipeOutput = PipeOutput()

  mutating func send(_ records: [UInt8], node: Int, call: Int) {
    output.writeFrame { frame in
      frame.byte(Self.frameTag)
      frame.integer(node)
      frame.integer(call)
      frame.raw(records)
    }
  }
}
