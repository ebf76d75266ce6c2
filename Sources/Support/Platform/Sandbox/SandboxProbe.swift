import Foundation
import Glibc
import LinuxCalls
import Localization

/// Proves by trying that a node's sandbox holds: `lab` starts itself in one, and tries to get out.
public enum SandboxProbe {
  private static let variable = "LAB_PROBE"

  /// To be called first of all: where this process was started to try the sandbox, it does so and ends.
  public static func runIfAsked() {
    guard let report = getenv(variable) else { return }
    // Bubblewrap leaves the filter open; a node's program closes it, too, before it forks.
    close(3)
    let leaks = attempts.filter { $0.succeeds() }.map(\.what)
    // An answer must have come from in here.
    let lines = ([String(cString: report)] + leaks).joined(separator: "\n") + "\n"
    _exit(write(1, lines, lines.utf8.count) == lines.utf8.count ? 0 : 1)
  }

  /// Whether programs start in a sandbox on this machine. Says nothing of whether it holds.
  public static let isThere: Bool = {
    guard let libraries = try? Toolchain.current().runtimeLibraries else { return false }
    let sandbox = Sandbox.forNode(program: "/usr/bin/true", environment: [:], mounts: [libraries])
    let command = SandboxedCommand(words: [Sandbox.nodeProgram], sandbox: sandbox, processorSeconds: 10)
    return (try? command.run().end) == .exited(0)
  }()

  /// Tries the sandboxes of a node and of the compiler, and describes them.
  ///
  /// A missing Swift toolchain is not an error, because a class may not use it.
  ///
  /// - Throws: A `SandboxError` if there is none, or if something got out.
  public static func check() throws -> Text {
    let missing = try Bubblewrap.current().missingOptions
    // A copy where everybody may look: this program may lie in a home that is closed to others.
    let folder = URL(fileURLWithPath: "/var/tmp/lab-probe-\(UUID())")
    try FileManager.default.createDirectory(at: folder, withIntermediateDirectories: false)
    defer { try? FileManager.default.removeItem(at: folder) }
    chmod(folder.path, 0o755)
    let toolchain = try? Toolchain.current()
    try checkNode(in: folder, runtime: toolchain.map { [$0.runtimeLibraries] } ?? [])
    try checkCompiler(in: folder, of: toolchain)
    return "bubblewrap blocked \(attempts.count) of \(attempts.count) escape attempts"
      + (missing.isEmpty ? "" : " (an old version: lab works without \(missing.joined(separator: ", ")))")
  }

  /// The `runtime` folders are mounted. This program's other libraries are copied.
  private static func checkNode(in folder: URL, runtime: [String]) throws {
    var copied = BundledLibraries.files.filter { _, library in
      !runtime.contains { library.path.hasPrefix($0 + "/") }
    }
    let program = CurrentProcess.executable
    copied[program.lastPathComponent] = program
    for (name, file) in copied {
      let copy = folder.appendingPathComponent(name)
      try FileManager.default.copyProgram(at: file, to: copy)
      chmod(copy.path, 0o755)
    }
    let word = "inside \(UInt64.random(in: .min ... .max))"
    // Without /proc, the loader cannot find libraries relative to the program.
    var sandbox = Sandbox.forNode(
      program: folder.appendingPathComponent(program.lastPathComponent).path,
      environment: [variable: word, "LD_LIBRARY_PATH": (["/libraries"] + runtime).joined(separator: ":")],
      mounts: runtime)
    sandbox.mounts.append(Sandbox.Mount(source: folder.path, target: "/libraries"))
    let lines = try lines(of: [Sandbox.nodeProgram], in: sandbox)
    guard lines.first == word else { throw SandboxError.refused(lines.joined(separator: " ")) }
    guard lines.count == 1 else { throw SandboxError.leaks(Array(lines.dropFirst())) }
  }

  /// The compiler's sandbox needs more of the system than a node's: the whole toolchain, and a new `/proc`.
  private static func checkCompiler(in folder: URL, of toolchain: Toolchain?) throws {
    try Sandbox.handOver(folder)
    _ = try lines(
      of: toolchain.map { [$0.compiler.path, "--version"] } ?? ["/usr/bin/true"],
      in: .forBuild(
        in: folder, seenAs: "/course", scratch: ".", tools: toolchain?.root ?? URL(fileURLWithPath: "/usr")))
  }

  private static func lines(of words: [String], in sandbox: Sandbox) throws -> [String] {
    let result = try SandboxedCommand(words: words, sandbox: sandbox, processorSeconds: 10).run()
    let lines = result.text.split(separator: "\n").map(String.init)
    guard result.end == .exited(0) else {
      throw SandboxError.refused(lines.isEmpty ? "it ended with \(result.end)" : lines.joined(separator: " "))
    }
    return lines
  }

  private struct Attempt: Sendable {
    let what: String
    let succeeds: @Sendable () -> Bool
  }

  private static func canWrite(_ path: String) -> Bool {
    let file = open(path, O_WRONLY | O_CREAT, 0o600)
    if file >= 0 { close(file) }
    return file >= 0
  }

  private static let attempts: [Attempt] = [
    Attempt(what: "a file can be written in /tmp") { canWrite("/tmp/probe") },
    Attempt(what: "a file can be written in /") { canWrite("/probe") },
    Attempt(what: "a file can be written in /dev/shm") { canWrite("/dev/shm/probe") },
    Attempt(what: "a file can be written in /usr/lib") { canWrite("/usr/lib/probe") },
    Attempt(what: "home folders can be seen") { access("/home", F_OK) == 0 || access("/root", F_OK) == 0 },
    Attempt(what: "the accounts of this machine can be read") { access("/etc/passwd", R_OK) == 0 },
    Attempt(what: "other processes can be seen") { access("/proc/1", F_OK) == 0 },
    Attempt(what: "it runs as root") { geteuid() == 0 },
    Attempt(what: "it is not alone among its processes") { getpid() != 1 },
    Attempt(what: "a socket can be opened") {
      socket(AF_INET, Int32(SOCK_STREAM.rawValue), 0) >= 0
        || socket(AF_UNIX, Int32(SOCK_STREAM.rawValue), 0) >= 0
    },
    Attempt(what: "a user namespace can be made") { lab_can_make_user_namespace() != 0 },
    Attempt(what: "shared memory can be made") { shmget(IPC_PRIVATE, 4_096, Int32(0o1600)) >= 0 },
    Attempt(what: "its environment holds something of the caller's") {
      ProcessInfo.processInfo.environment.keys.contains {
        ![variable, "PWD", "LD_LIBRARY_PATH"].contains($0)
      }
    },
    Attempt(what: "a descriptor of the caller's is open") { (3..<256).contains { fcntl($0, F_GETFD) >= 0 } },
  ]
}
