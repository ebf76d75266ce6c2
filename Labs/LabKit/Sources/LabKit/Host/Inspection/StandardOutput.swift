#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// What a node prints. `lab` connects standard output to `/dev/null`, or to a file in memory when it inspects a run.
enum StandardOutput {
  private typealias Orientation = @convention(c) (UnsafeMutablePointer<FILE>, Int32) -> Int32

  private static let descriptor: Int32 = 1
  private static let maxBytesPerHandler: Int = 4_096
  private static let maxFileBytes: rlim_t = 1 << 20

  /// Looked up by name, because Swift 6 rejects `stdout` as shared mutable state. It is set once, before `main`.
  nonisolated(unsafe) private static let stream: UnsafeMutablePointer<FILE>? =
    dlsym(nil, "stdout")?.load(as: UnsafeMutablePointer<FILE>?.self)

  /// Swift does not import `fwide`.
  private static let orientation: Orientation? = dlsym(nil, "fwide").map {
    unsafeBitCast($0, to: Orientation.self)
  }

  /// Whether anything was ever printed: a C stream gets its orientation with the first write.
  static var isUsed: Bool { stream.flatMap { orientation?($0, 0) } ?? 0 != 0 }

  /// Makes every print reach the file at once, so that it survives a trap, and limits the file's size.
  static func beginCapture() {
    if let stream { setvbuf(stream, nil, _IONBF, 0) }
    signal(SIGXFSZ, SIG_IGN)
    var limit = rlimit(rlim_cur: maxFileBytes, rlim_max: maxFileBytes)
    #if canImport(Glibc)
      setrlimit(__rlimit_resource_t(RLIMIT_FSIZE.rawValue), &limit)
    #else
      setrlimit(RLIMIT_FSIZE, &limit)
    #endif
  }

  /// What was printed since the last call, truncated, and whether there was more.
  @discardableResult static func take() -> (bytes: [UInt8], isTruncated: Bool) {
    let size = Int(lseek(descriptor, 0, SEEK_CUR))
    guard size > 0 else { return ([], false) }
    var bytes = [UInt8](repeating: 0, count: min(size, maxBytesPerHandler))
    let count = pread(descriptor, &bytes, bytes.count, 0)
    ftruncate(descriptor, 0)
    lseek(descriptor, 0, SEEK_SET)
    return (Array(bytes.prefix(max(0, count))), size > bytes.count)
  }
}
