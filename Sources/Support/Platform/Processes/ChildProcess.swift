import Foundation
import Glibc
import LinuxCalls

/// A program that `lab` talks to over a pipe: frames in on its descriptor 3, frames out on its descriptor 4.
///
/// Used by one thread. What the program prints is collected, the first and the last of it kept.
public final class ChildProcess {
  public enum Ending: Sendable, Equatable {
    case exited(Int32)
    case signaled(Int32)

    /// From what `waitpid` tells.
    package init(status: Int32) {
      self = status & 0x7F == 0 ? .exited(status >> 8 & 0xFF) : .signaled(status & 0x7F)
    }
  }

  /// Why an exchange came to nothing.
  public enum Trouble: Error, Sendable, Equatable {
    case ended(Ending)
    /// One handler has used this much processor time without returning.
    case hung
    /// One handler waits for something, and has used no processor time meanwhile.
    case waiting
    case memoryExhausted(bytes: Int)
    case outputFlood(bytes: Int)
    /// No whole frame came, or none was taken, although the process hardly ran.
    case silent
    case badFrame(String)
  }

  public struct Limits: Sendable {
    public var handlerCPUMilliseconds = 2_000
    /// Whether a handler over the limit is aborted instead of killed, so that the runtime prints its stack.
    public var printsStackWhenHung = false
    /// How long a handler may lie asleep. A machine that is merely busy leaves it runnable, which does not count.
    public var sleepMilliseconds = 5_000
    public var residentBytes = 1 << 30
    public var outputBytes = 16 << 20
    public var silenceMilliseconds = 60_000
    /// Whether the processes that it starts count towards these limits.
    public var countsDescendants: Bool = false
    public init() {}
  }

  public let pid: pid_t
  private let limits: Limits
  private let input: Int32
  private let output: Int32
  private let printed: Int32
  private let capture: PrintCapture?
  private let note: UnsafeMutablePointer<UInt64>
  /// Where a program that forks for every boot is told to; nil for one that does not.
  private let forkServer: ForkControl?
  /// Its parent, unless that is `lab`.
  private let zygote: Zygote?
  private var ending: Ending?
  /// What was read from the program: frames not handed on yet lie from `taken` to `filled`.
  private var inbox = [UInt8](repeating: 0, count: 1 << 16)
  private var taken = 0
  private var filled = 0
  /// Where the next frame to the program is put behind its length.
  private var outbox: [UInt8] = []
  /// What `lab` waits for: frames first, then what the program prints.
  private var polled: [pollfd]
  /// Frames in both directions, and their bytes with the lengths before them.
  public private(set) var traffic = (frames: 0, bytes: 0)
  private var head: [UInt8] = []
  private var tail: [UInt8] = []
  private var printedBytes = 0
  private var callsSeen: UInt64 = 0
  private var cpuAtCallMilliseconds = 0
  private var residentAtCallBytes = 0
  private var cpuSeenMilliseconds = 0
  private var asleepMilliseconds = 0
  /// The number of a call that is known to hang, as `lastCall` counts. It gets only the time that it takes to show that.
  public var hangingCall: Int?
  private static let knownHangMilliseconds: Int = 50

  /// - Parameters:
  ///   - interpreter: the command that runs the program, if it is not an executable.
  ///   - launcher: words before the program's own, such as a debugger's.
  ///   - sandbox: where the program runs, if not among all others.
  ///   - forkRequests: nil unless the program forks for every boot of a node.
  ///   - zygote: a running copy of the program to fork, instead of starting another.
  public init(
    executable: String, interpreter: [String] = [], environment: [String: String], limits: Limits = Limits(),
    under launcher: [String] = [], in sandbox: Sandbox? = nil, forkRequests: ForkRequests? = nil,
    prints destination: PrintDestination = .withErrors, zygote: Zygote? = nil
  ) throws {
    signal(SIGPIPE, SIG_IGN)
    self.limits = limits
    let capture = try PrintCapture(destination)
    self.capture = capture
    let control = try forkRequests.map(ForkControl.init)
    forkServer = control
    let filter = try sandbox?.makeFilter()
    defer { if let filter { close(filter) } }
    let toChild = try ProcessStart.makePipe()
    let fromChild = try ProcessStart.makePipe()
    let prints = try ProcessStart.makePipe()
    let shared = lab_shared_memory("lab-note")
    guard shared >= 0, ftruncate(shared, 4096) == 0,
      let page = mmap(nil, 4096, PROT_READ | PROT_WRITE, MAP_SHARED, shared, 0), page != MAP_FAILED
    else { throw LabError("cannot make shared memory: \(String(cString: strerror(errno)))") }
    note = page.assumingMemoryBound(to: UInt64.self)

    defer {
      for descriptor in [toChild.read, fromChild.write, prints.write, shared] { close(descriptor) }
      control?.closeProgramsEnd()
    }
    var descriptors = [toChild.read, fromChild.write, control?.programsEnd ?? shared]
    if let filter { descriptors.append(filter) }
    input = toChild.write
    output = fromChild.read
    printed = prints.read
    polled = [fromChild.read, prints.read].map { pollfd(fd: $0, events: Int16(POLLIN), revents: 0) }
    let environment = environment.merging(["LAB_HOSTED": "1"]) { $1 }
    let standardOutput = capture?.descriptor ?? prints.write
    // If the zygote has failed, an ordinary start shows why.
    let forked = zygote?.fork(
      descriptors: [standardOutput, prints.write] + descriptors, environment: environment)
    self.zygote = forked == nil ? nil : zygote
    do {
      // The filter is the last of them.
      let inside = try sandbox?.launcher(filter: Int32(2 + descriptors.count)) ?? []
      pid =
        try forked
        ?? ProcessStart.start(
          launcher + inside + interpreter + [executable],
          environment: environment, printingTo: standardOutput, descriptors: descriptors, errors: prints.write
        )
    } catch {
      for descriptor in [toChild.write, fromChild.read, prints.read] { close(descriptor) }
      munmap(page, 4096)
      throw error
    }
    for descriptor in [input, printed] { _ = fcntl(descriptor, F_SETFL, O_NONBLOCK) }
  }

  deinit {
    terminate()
    for descriptor in [input, output, printed] { close(descriptor) }
    munmap(note, 4096)
  }

  /// The node whose handler ran last, and the how many-th handler it was; nil where every boot has a process of its own,
  /// which has no page to note it on.
  public var lastCall: (node: Int, call: Int)? {
    forkServer == nil ? (Int(truncatingIfNeeded: note[1]), Int(truncatingIfNeeded: note[0])) : nil
  }

  /// What the program noted about the code that it runs outside a handler; empty if there is none.
  public var activity: [UInt8] {
    Array(UnsafeRawBufferPointer(start: note + 3, count: 256).prefix { $0 != 0 })
  }

  /// Whether the program has written to its standard output.
  public var hasPrinted: Bool { note[2] != 0 }

  /// What the handler that did not return had printed, if prints are captured.
  public var capturedPrints: (bytes: [UInt8], isTruncated: Bool) { capture?.contents ?? ([], false) }

  /// Kills the process and waits for its end.
  @discardableResult public func terminate() -> Ending {
    if let ending { return ending }
    kill(pid, SIGKILL)
    return wait()
  }

  /// Waits for the process's end.
  public func wait() -> Ending {
    if let ending { return ending }
    if let status = zygote?.status(of: pid, waits: true) { return ended(status) }
    var status: Int32 = 0
    while waitpid(pid, &status, 0) < 0 && errno == EINTR {}
    return ended(status)
  }

  /// How the process ended, if it has.
  public func endingIfEnded() -> Ending? {
    if let ending { return ending }
    if let zygote { return zygote.status(of: pid, waits: false).map(ended) }
    var status: Int32 = 0
    return waitpid(pid, &status, WNOHANG) == pid ? ended(status) : nil
  }

  /// Why the pipe is closed. A program may close it and live on; it is given two seconds to end.
  private func troubleAtEnd() -> Trouble {
    for _ in 0..<2_000 {
      if let ending = endingIfEnded() { return .ended(ending) }
      drainPrinted()
      usleep(1_000)
    }
    terminate()
    return .badFrame("nothing more, because it closed its pipe to lab")
  }

  private func ended(_ status: Int32) -> Ending {
    let result = Ending(status: status)
    ending = result
    drainPrinted()
    return result
  }

  /// Gives a node a fresh process, if the program forks for every boot: what the last one knew is gone with it.
  public func boot() throws(Trouble) {
    guard let forkServer else { return }
    guard let ending = forkServer.endNode() else { throw troubleAtEnd() }
    // What was sent beyond the answers would be taken for those of the next boot.
    var polled = pollfd(fd: output, events: Int16(POLLIN), revents: 0)
    guard taken == filled, poll(&polled, 1, 0) == 0 else {
      throw .badFrame("more than it was asked for, in a process that ended with \(ending)")
    }
    forkServer.bootNode()
  }

  // MARK: Frames

  /// Hands a frame over. Watches over the process while it does not read: a pipe holds less than a long frame.
  public func send(_ body: [UInt8]) throws(Trouble) {
    outbox.removeAll(keepingCapacity: true)
    for shift in stride(from: 0, to: 32, by: 8) {
      outbox.append(UInt8(truncatingIfNeeded: body.count >> shift))
    }
    outbox.append(contentsOf: body)
    traffic.frames += 1
    traffic.bytes += outbox.count
    var written = 0
    var wait = Wait(isForFrame: false)
    while written < outbox.count {
      let count = outbox.withUnsafeBytes { write(input, $0.baseAddress! + written, $0.count - written) }
      if count > 0 {
        written += count
      } else if errno == EAGAIN {
        var awaited = [pollfd(fd: input, events: Int16(POLLOUT), revents: 0), polled[1]]
        let ready = poll(&awaited, 2, 50)
        try attend(&wait, hasPrinted: ready > 0 && awaited[1].revents != 0)
      } else if errno != EINTR {
        throw troubleAtEnd()
      }
    }
  }

  /// The next frame. Watches over the process meanwhile.
  ///
  /// It lies where it was read. Let go of it before you ask for the next one, or all that lies there is copied.
  public func receive() throws(Trouble) -> ArraySlice<UInt8> {
    try fill(atLeast: 4)
    let length = (0..<4).reduce(0) { $0 | Int(inbox[taken + $1]) << (8 * $1) }
    guard length <= 64 << 20 else { throw .badFrame("a frame of \(length) bytes") }
    taken += 4
    try fill(atLeast: length)
    defer { taken += length }
    traffic.frames += 1
    traffic.bytes += length + 4
    return inbox[taken..<taken + length]
  }

  /// Reads until so many bytes are at hand, and whatever else has come.
  private func fill(atLeast count: Int) throws(Trouble) {
    guard filled - taken < count else { return }
    if taken < filled {
      inbox.withUnsafeMutableBytes {
        $0.baseAddress!.copyMemory(from: $0.baseAddress! + taken, byteCount: filled - taken)
      }
    }
    filled -= taken
    taken = 0
    if inbox.count < count { inbox += [UInt8](repeating: 0, count: count - inbox.count) }
    try readBytes(upTo: count)
  }

  private func readBytes(upTo count: Int) throws(Trouble) {
    var wait = Wait(isForFrame: true)
    while true {
      // Mostly a frame comes at once, and is waited for alone: to look at what is printed as well, and at the clock, takes
      // as long as to read the frame. For a limit that ends before its next tick the kernel would set a timer each time.
      let ready = wait.watched == nil ? poll(&polled, 1, printedBytes > 0 ? 1 : 10) : poll(&polled, 2, 50)
      if ready < 0 && errno != EINTR { throw .badFrame("poll: \(String(cString: strerror(errno)))") }
      if ready > 0, polled[0].revents != 0 {
        let got = inbox.withUnsafeMutableBytes {
          read(output, $0.baseAddress! + filled, $0.count - filled)
        }
        if got == 0 { throw troubleAtEnd() }
        if got < 0 && errno != EINTR { throw .badFrame("read: \(String(cString: strerror(errno)))") }
        filled += max(0, got)
        if filled >= count { return }
      }
      try attend(&wait, hasPrinted: ready > 0 && polled[1].revents != 0)
    }
  }

  /// A wait for the process to take a frame, or to answer.
  private struct Wait {
    let isForFrame: Bool
    var milliseconds = 0
    /// When the process was last watched over, or when `lab` found that it has to wait.
    var watched: SuspendingClock.Instant?
  }

  /// Takes in what the process prints while `lab` waits for it, and watches over it now and then.
  private func attend(_ wait: inout Wait, hasPrinted: Bool) throws(Trouble) {
    guard let last = wait.watched else {
      wait.watched = .now
      return
    }
    if hasPrinted { drainPrinted() }
    if printedBytes > limits.outputBytes {
      terminate()
      throw .outputFlood(bytes: printedBytes)
    }
    // A program that prints all the while, or takes and answers byte by byte, is watched as well as a silent one.
    guard last.duration(to: .now) >= .milliseconds(50) else { return }
    wait.milliseconds += 50
    wait.watched = .now
    try watchOver(wait.milliseconds, isReceiving: wait.isForFrame)
  }

  private func watchOver(_ waitedMilliseconds: Int, isReceiving: Bool) throws(Trouble) {
    if let ending = forkServer?.endingOfNode() {
      // The node may have sent its last frame, such as an exception, since the pipe was last read.
      var frames = pollfd(fd: output, events: Int16(POLLIN), revents: 0)
      if isReceiving, poll(&frames, 1, 0) > 0 { return }
      throw .ended(ending)
    }
    let resident = residentBytes()
    if resident > limits.residentBytes {
      terminate()
      throw .memoryExhausted(bytes: resident)
    }
    if waitedMilliseconds > limits.silenceMilliseconds {
      terminate()
      throw .silent
    }
    let (used, isAsleep) = processorUse()
    // It may have ended meanwhile; the pipe says so next time.
    guard used > 0 || isAsleep else { return }
    asleepMilliseconds = isAsleep && used == cpuSeenMilliseconds ? asleepMilliseconds + 50 : 0
    cpuSeenMilliseconds = used
    // Without a page, a handler runs between a frame to the program and one from it.
    let calls = forkServer == nil ? note[0] : UInt64(traffic.frames)
    let shortLimit = hangingCall == Int(truncatingIfNeeded: calls) ? Self.knownHangMilliseconds : nil
    if calls != callsSeen {
      callsSeen = calls
      cpuAtCallMilliseconds = used
      residentAtCallBytes = resident
      asleepMilliseconds = 0
    } else if used - cpuAtCallMilliseconds > shortLimit ?? limits.handlerCPUMilliseconds {
      if limits.printsStackWhenHung { collectStack() }
      terminate()
      // Where fresh memory is slow to come, an endless hunger for it meets this limit first.
      if resident - residentAtCallBytes > limits.residentBytes / 4 { throw .memoryExhausted(bytes: resident) }
      throw .hung
    } else if asleepMilliseconds > shortLimit ?? limits.sleepMilliseconds {
      if limits.printsStackWhenHung { collectStack() }
      terminate()
      throw .waiting
    }
  }

  /// Has the runtime print the stack. The process survives an abort that comes from outside, so its end is no sign.
  private func collectStack() {
    kill(pid, SIGABRT)
    for _ in 0..<2_000 where endingIfEnded() == nil && !printedText.contains("Backtrace took") {
      usleep(10_000)
      drainPrinted()
    }
  }

  /// Processor time used so far, and whether the process lies asleep, as `/proc` has it.
  private func processorUse() -> (milliseconds: Int, isAsleep: Bool) {
    guard forkServer != nil || limits.countsDescendants else { return Self.processorUse(of: pid) }
    // The node is the last of them: the others start it, and answer `lab` now and then.
    let members = ProcessTree.members(under: pid)
    let uses = (members.count > 2 && forkServer != nil ? Array(members.suffix(1)) : members).map(
      Self.processorUse)
    return (uses.reduce(0) { $0 + $1.milliseconds }, uses.allSatisfy(\.isAsleep))
  }

  private static func processorUse(of pid: pid_t) -> (milliseconds: Int, isAsleep: Bool) {
    guard let text = try? String(contentsOfFile: "/proc/\(pid)/stat", encoding: .utf8),
      let end = text.lastIndex(of: ")")
    else { return (0, false) }
    let fields = text[end...].split(separator: " ")
    guard fields.count > 13, let user = Int(fields[12]), let system = Int(fields[13]) else {
      return (0, false)
    }
    return ((user + system) * 1_000 / max(1, sysconf(Int32(_SC_CLK_TCK))), fields[1] == "S")
  }

  private func residentBytes() -> Int {
    let isAlone = forkServer == nil && !limits.countsDescendants
    return isAlone ? ProcessTree.residentBytes(of: pid) : ProcessTree.residentBytes(under: pid)
  }

  // MARK: What it printed

  /// What the process printed: the beginning, and the end if there was too much.
  public var printedText: String {
    let middle = tail.isEmpty ? [] : Array("\n[…]\n".utf8)
    return String(decoding: head + middle + tail, as: UTF8.self)
  }

  /// What the process has printed since this was last asked.
  public func takePrinted() -> String {
    drainPrinted()
    guard printedBytes > 0 else { return "" }
    defer { (head, tail, printedBytes) = ([], [], 0) }
    return printedText
  }

  private func drainPrinted() {
    var buffer = [UInt8](repeating: 0, count: 1 << 16)
    while true {
      let got = read(printed, &buffer, buffer.count)
      // Who has closed it prints no more: to wait for that as well would end every wait at once.
      if got == 0 { polled[1].fd = -1 }
      guard got > 0 else { return }
      printedBytes += got
      let room = max(0, (64 << 10) - head.count)
      head.append(contentsOf: buffer[..<min(room, got)])
      if got > room {
        tail.append(contentsOf: buffer[room..<got])
        if tail.count > 64 << 10 { tail.removeFirst(tail.count - (16 << 10)) }
      }
      if printedBytes > limits.outputBytes { return }
    }
  }
}
