import Glibc
import LinuxCalls
import Synchronization

/// An interpreter that has loaded its libraries, and forks whenever `lab` needs a process. It runs no student code.
///
/// `lab read languages` has the protocol. Any thread may use it.
public final class Zygote: Sendable {
  private enum Operation: Int32 {
    case fork = 1
    case poll, wait
  }

  private let pid: pid_t
  private let socket: Mutex<Int32>

  /// Starts the interpreter. It exits when this object is released, or when `lab` ends.
  package init(_ words: [String], environment: [String: String]) throws {
    let ends = try ProcessStart.makeSocketPair(SOCK_SEQPACKET)
    let nowhere = open("/dev/null", O_WRONLY | O_CLOEXEC)
    defer {
      close(ends.other)
      close(nowhere)
    }
    do {
      pid = try ProcessStart.start(
        words, environment: environment.merging(["LAB_ZYGOTE": "1"]) { $1 }, printingTo: nowhere,
        descriptors: [ends.other])
    } catch {
      close(ends.own)
      throw error
    }
    socket = Mutex(ends.own)
  }

  deinit {
    socket.withLock { _ = close($0) }
    kill(pid, SIGKILL)
    while waitpid(pid, nil, 0) < 0 && errno == EINTR {}
  }

  /// Creates a process that has `descriptors` as 1 to 5; nil if the interpreter has ended or cannot fork.
  func fork(descriptors: [Int32], environment: [String: String]) -> pid_t? {
    let variables = environment.flatMap { "\($0.key)=\($0.value)\0".utf8 }
    guard let child = request(.fork, body: variables, descriptors: descriptors)?.process, child > 0 else {
      return nil
    }
    lab_share_processors(child)
    return child
  }

  /// The status of a forked process, as `waitpid` gives it; nil while it runs.
  func status(of child: pid_t, waits: Bool) -> Int32? {
    // The kernel kills the forked processes when the interpreter ends.
    guard let answer = request(waits ? .wait : .poll, about: child) else { return SIGKILL }
    return answer.process == child ? answer.status : nil
  }

  private func request(
    _ operation: Operation, about child: pid_t = 0, body: [UInt8] = [], descriptors: [Int32] = []
  )
    -> (process: pid_t, status: Int32)?
  {
    let message = [operation.rawValue, child].withUnsafeBytes(Array.init) + body
    return socket.withLock { socket in
      guard
        lab_send_with_descriptors(socket, message, message.count, descriptors, Int32(descriptors.count)) > 0
      else { return nil }
      var answer: [Int32] = [0, 0]
      var count = 0
      repeat { count = read(socket, &answer, 8) } while count < 0 && errno == EINTR
      return count == 8 ? (answer[0], answer[1]) : nil
    }
  }
}
