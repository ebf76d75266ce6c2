import Glibc
import LinuxCalls

/// Starts programs with just the descriptors that they are to have.
enum ProcessStart {
  /// Keeps all that is open now from programs that are started.
  private static func keepOpenOnes() {
    for descriptor in 3..<Int32(max(3, min(65_536, sysconf(Int32(_SC_OPEN_MAX))))) {
      let flags = fcntl(descriptor, F_GETFD)
      if flags >= 0 { _ = fcntl(descriptor, F_SETFD, flags | FD_CLOEXEC) }
    }
  }

  /// A pipe whose ends a program has only if it is given them.
  static func makePipe() throws -> (read: Int32, write: Int32) {
    var ends: [Int32] = [0, 0]
    guard lab_pipe(&ends) == 0 else {
      throw LabError("cannot make a pipe: \(String(cString: strerror(errno)))")
    }
    return (ends[0], ends[1])
  }

  /// Two connected sockets, which a program has only if it is given them.
  static func makeSocketPair(_ type: __socket_type) throws -> (own: Int32, other: Int32) {
    var ends: [Int32] = [0, 0]
    guard socketpair(AF_UNIX, Int32(type.rawValue | SOCK_CLOEXEC.rawValue), 0, &ends) == 0 else {
      throw LabError("cannot make a socket: \(String(cString: strerror(errno)))")
    }
    return (ends[0], ends[1])
  }

  /// Starts a program that prints into a descriptor and finds `descriptors` as 3, 4 and so on.
  ///
  /// - Parameters:
  ///   - input: Its standard input, from which nothing can be read if there is none.
  ///   - hidesErrors: Whether what it prints on standard error goes nowhere, and not where the rest goes.
  static func start(
    _ words: [String], environment: [String: String], printingTo output: Int32, descriptors: [Int32],
    input: Int32? = nil, hidesErrors: Bool = false, errors: Int32? = nil, isInOwnGroup: Bool = false
  ) throws -> pid_t {
    var actions = posix_spawn_file_actions_t()
    posix_spawn_file_actions_init(&actions)
    defer { posix_spawn_file_actions_destroy(&actions) }
    // They are first moved out of the way of the numbers that they are to have.
    let reading = input.map { fcntl($0, F_DUPFD_CLOEXEC, 20) }
    defer { if let reading { close(reading) } }
    if let reading {
      posix_spawn_file_actions_adddup2(&actions, reading, 0)
    } else {
      posix_spawn_file_actions_addopen(&actions, 0, "/dev/null", O_RDONLY, 0)
    }
    let sources = descriptors.map { fcntl($0, F_DUPFD_CLOEXEC, 20) }
    defer { for source in sources { close(source) } }
    posix_spawn_file_actions_adddup2(&actions, output, 1)
    if hidesErrors {
      posix_spawn_file_actions_addopen(&actions, 2, "/dev/null", O_WRONLY, 0)
    } else {
      posix_spawn_file_actions_adddup2(&actions, errors ?? output, 2)
    }
    for (offset, source) in sources.enumerated() {
      posix_spawn_file_actions_adddup2(&actions, source, Int32(3 + offset))
    }
    // What a shell left open in this process, or a library opens: a connection that a child holds as well never ends.
    if lab_spawn_closes_from(&actions, Int32(3 + descriptors.count)) != 0 { keepOpenOnes() }
    var arguments: [UnsafeMutablePointer<CChar>?] = words.map { strdup($0) } + [nil]
    var variables: [UnsafeMutablePointer<CChar>?] =
      environment.sorted { $0.key < $1.key }.map { strdup("\($0.key)=\($0.value)") } + [nil]
    defer { for pointer in arguments + variables { free(pointer) } }
    var attributes = posix_spawnattr_t()
    posix_spawnattr_init(&attributes)
    defer { posix_spawnattr_destroy(&attributes) }
    if isInOwnGroup { posix_spawnattr_setflags(&attributes, Int16(POSIX_SPAWN_SETPGROUP)) }
    var child: pid_t = 0
    var status = posix_spawn(&child, words[0], &actions, &attributes, &arguments, &variables)
    // A program just written is busy as long as a process that was started meanwhile has not let go of its file.
    for _ in 0..<1_000 where status == ETXTBSY {
      usleep(10_000)
      status = posix_spawn(&child, words[0], &actions, &attributes, &arguments, &variables)
    }
    guard status == 0 else {
      throw LabError("cannot start \(words[0]): \(String(cString: strerror(status)))")
    }
    return child
  }
}
