#if canImport(Glibc)
  import Glibc
#elseif canImport(Musl)
  import Musl
#else
  import Darwin
#endif

/// Where frames come from: `lab`'s end of a pipe, or a file. A frame is four bytes of length, lowest first, and as many bytes.
struct PipeInput {
  static let fromLab: Int32 = 3
  private static let longestFrame = 64 << 20
  /// What has been read: what is not handed on yet lies from `taken` to `filled`.
  private var buffer = [UInt8](repeating: 0, count: 1 << 16)
  private var taken = 0
  private var filled = 0
  private let descriptor: Int32

  init(descriptor: Int32) { self.descriptor = descriptor }

  /// The next frame, or nil when `lab` has closed its end, or the file is at its own.
  ///
  /// It lies where it was read. Let go of it before you ask for the next one, or all that lies there is copied.
  mutating func readFrame() -> ArraySlice<UInt8>? {
    guard fill(atLeast: 4) else { return nil }
    let length = (0..<4).reduce(0) { $0 | Int(buffer[taken + $1]) << (8 * $1) }
    guard length <= Self.longestFrame else { return nil }
    taken += 4
    guard fill(atLeast: length) else { return nil }
    defer { taken += length }
    return buffer[taken..<taken + length]
  }

  /// Reads until so many bytes are at hand, and whatever else has come. False when there is no more.
  private mutating func fill(atLeast count: Int) -> Bool {
    guard filled - taken < count else { return true }
    if taken < filled { buffer.replaceSubrange(0..<(filled - taken), with: Array(buffer[taken..<filled])) }
    filled -= taken
    taken = 0
    if buffer.count < count { buffer += [UInt8](repeating: 0, count: count - buffer.count) }
    while filled < count {
      let got = buffer.withUnsafeMutableBytes { [filled, descriptor] in
        read(descriptor, $0.baseAddress! + filled, $0.count - filled)
      }
      if got > 0 {
        filled += got
      } else if got == 0 || errno != EINTR {
        return false
      }
    }
    return true
  }
}

/// Where answers go. All are put together in the same memory.
struct PipeOutput {
  private static let descriptor: Int32 = 4
  private static let lengthBytes = 4
  private var frame = WireWriter()

  /// Writes what `compose` puts together, as a frame; nothing if there is nothing to tell.
  mutating func writeFrame(_ compose: (inout WireWriter) throws -> Void) rethrows {
    frame.bytes.removeAll(keepingCapacity: true)
    // Room for the length.
    for _ in 0..<Self.lengthBytes { frame.byte(0) }
    try compose(&frame)
    let length = frame.bytes.count - Self.lengthBytes
    guard length > 0 else { return }
    for place in 0..<Self.lengthBytes {
      frame.bytes[place] = UInt8(truncatingIfNeeded: length >> (8 * place))
    }
    frame.bytes.withUnsafeBytes { bytes in
      var written = 0
      while written < bytes.count {
        let count = write(Self.descriptor, bytes.baseAddress! + written, bytes.count - written)
        if count > 0 {
          written += count
        } else if errno != EINTR {
          _exit(0)
        }
      }
    }
  }
}

/// What a hosted process tells `lab` outside the ordinary answers.
enum HostSignal {
  /// Asks the system to end this process with the one that started it, so that an endless handler outlives nobody.
  static func dieWithParent() {
    #if os(Linux)
      // The C library declares prctl with variable arguments, which Swift does not import.
      typealias ProcessControl = @convention(c) (Int32, UInt) -> Int32
      let setParentDeathSignal: Int32 = 1
      guard let symbol = dlsym(nil, "prctl") else { return }
      _ = unsafeBitCast(symbol, to: ProcessControl.self)(setParentDeathSignal, UInt(SIGKILL))
    #endif
  }

  static func reportNotImplemented(function: String, file: String, line: Int) -> Never {
    guard getenv("LAB_HOSTED") != nil else {
      fatalError("not implemented yet: \(function), \(file):\(line)")
    }
    var output = PipeOutput()
    output.writeFrame { frame in
      frame.byte(HostAnswer.notImplemented.rawValue)
      frame.text(function)
      frame.text(file)
      frame.integer(line)
    }
    _exit(0)
  }
}

/// A page of memory shared with `lab`: which handler is running, for the case that it never returns.
struct HostNote: @unchecked Sendable {
  // Safe to share: the page is mapped for the life of the process, and only this thread writes it.
  private let slots: UnsafeMutablePointer<UInt64>?

  init() {
    let page = mmap(nil, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, 5, 0)
    slots = page == MAP_FAILED ? nil : page?.assumingMemoryBound(to: UInt64.self)
  }

  func willCall(node: Int, call: Int) {
    slots?[1] = UInt64(node)
    slots?[0] &+= 1
  }

  /// Says which code runs outside a handler: a `ProjectActivity`, a name and a zero.
  func beginActivity(_ label: [UInt8]) {
    slots.map { UnsafeMutableRawPointer($0 + 3) }?.copyMemory(from: label, byteCount: label.count)
  }

  func endActivity() { slots?[3] = 0 }

  /// Tells `lab` whether the program has printed anything.
  func notePrints() {
    if StandardOutput.isUsed { slots?[2] = 1 }
  }
}
