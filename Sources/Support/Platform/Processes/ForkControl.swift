import Glibc

/// The bytes with which a program is asked to fork, to end the forked process, and whether that has ended.
public typealias ForkRequests = (boot: UInt8, end: UInt8, ask: UInt8)

/// `lab`'s end of the socket on which a program is told to fork (`ForkRequest`).
final class ForkControl {
  private let requests: ForkRequests
  private let ownEnd: Int32
  private(set) var programsEnd: Int32

  init(_ requests: ForkRequests) throws {
    self.requests = requests
    (ownEnd, programsEnd) = try ProcessStart.makeSocketPair(SOCK_STREAM)
  }

  deinit {
    closeProgramsEnd()
    close(ownEnd)
  }

  /// To be called when the program has its own copy.
  func closeProgramsEnd() {
    if programsEnd >= 0 { close(programsEnd) }
    programsEnd = -1
  }

  func bootNode() { request(requests.boot) }

  /// Ends the node's process, if there is one; nil if the program itself has gone.
  func endNode() -> ChildProcess.Ending? {
    request(requests.end)
    return answer()?.ending
  }

  /// How the node's process ended, if it has.
  func endingOfNode() -> ChildProcess.Ending? {
    request(requests.ask)
    guard let answer = answer(), answer.hasEnded else { return nil }
    return answer.ending
  }

  private func request(_ request: UInt8) {
    var byte = request
    _ = write(ownEnd, &byte, 1)
  }

  private func answer() -> (hasEnded: Bool, ending: ChildProcess.Ending)? {
    var bytes = [UInt8](repeating: 0, count: 5)
    var filled = 0
    while filled < bytes.count {
      let got = bytes.withUnsafeMutableBytes { read(ownEnd, $0.baseAddress! + filled, $0.count - filled) }
      if got < 0 && errno == EINTR { continue }
      guard got > 0 else { return nil }
      filled += got
    }
    let status = bytes.dropFirst().reversed().reduce(Int32(0)) { $0 << 8 | Int32($1) }
    return (bytes[0] == 1, ChildProcess.Ending(status: status))
  }
}
