import Foundation
import Glibc
import LinuxCalls
import Localization

/// A place from which a program reaches nothing but the pipes that it is given: bubblewrap, run by a user without rights.
///
/// It has its own processes, network (none), users and shared memory, an empty environment, a read-only system, and a filter
/// of system calls as a second layer.
public struct Sandbox: Sendable {
  /// Who runs inside where `lab` runs as root: bubblewrap would let root inside be root outside.
  static let unprivilegedUser: uid_t = 65_534

  /// What a program may use of the machine.
  public struct Limits: Sendable {
    /// Of each process.
    public var processorSeconds: Int
    /// Address space of each process.
    public var memoryBytes: Int
    public var fileBytes: Int
    public var temporaryBytes: Int
    public var openFiles = 256

    /// A node of a student's: it thinks, and leaves nothing behind.
    public static let node = Limits(
      processorSeconds: 60, memoryBytes: 1 << 30, fileBytes: 0, temporaryBytes: 0)
    /// A compiler.
    public static let build = Limits(
      processorSeconds: 300, memoryBytes: 16 << 30, fileBytes: 1 << 30, temporaryBytes: 512 << 20,
      openFiles: 4_096)
  }

  /// What runs in a sandbox, which decides the system calls that it may make.
  package enum Profile: Sendable {
    case node
    /// A node that may also list folders, as an interpreter does to find its modules.
    case interpreter
    /// The bridge, whose child may start threads.
    case bridge
    case build
  }

  /// What is seen inside under a path, beside the system's libraries.
  struct Mount: Sendable {
    var source: String
    var target: String
    var isWritable = false
  }

  package var limits: Limits
  var mounts: [Mount]
  package let environment: [String: String]
  package var profile: Profile
  /// A writable folder, as seen inside, for temporary files where bubblewrap cannot limit a folder in memory.
  var scratchFolder: String?

  /// Where a node's program lies inside.
  package static let nodeProgram = "/node"

  /// For a student's program: nothing can be written, and nobody else is there.
  ///
  /// `paths` are what its language needs beside the system's libraries.
  package static func forNode(program: String, environment: [String: String], mounts paths: [String])
    -> Sandbox
  {
    let mounts = [Mount(source: program, target: nodeProgram)] + paths.map { Mount(source: $0, target: $0) }
    return Sandbox(limits: .node, mounts: mounts, environment: environment, profile: .node)
  }

  /// Makes a node's sandbox one for the bridge and its child.
  package mutating func adaptToBridge() {
    profile = .bridge
    // Go's runtime reserves over half a gigabyte of addresses that it never uses. lab watches the memory in use.
    limits.memoryBytes *= 4
    // One bridge serves all boots of a submission's node. lab limits the time of each handler and each scenario.
    limits.processorSeconds = 24 * 3_600
  }

  private var isForBuilds: Bool { profile == .build }

  /// For a compiler that works in one folder, which is seen as `place`: what was built there can be moved elsewhere and back.
  ///
  /// `scratch` is a path in that folder where the compiler may write.
  package static func forBuild(in folder: URL, seenAs place: String, scratch: String, tools: URL) -> Sandbox {
    let root = tools.path
    var mounts = [Mount(source: "/usr", target: "/usr")]
    for path in [root, "/etc/alternatives"] where !["/", "/usr"].contains(path) && exists(path) {
      mounts.append(Mount(source: path, target: path))
    }
    mounts.append(Mount(source: folder.path, target: place, isWritable: true))
    let environment = ["PATH": "\(root)/bin:/usr/bin:/bin", "HOME": "/tmp", "LANG": "C.UTF-8"]
    return Sandbox(
      limits: .build, mounts: mounts, environment: environment, profile: .build,
      scratchFolder: "\(place)/\(scratch)")
  }

  /// The words before a program's own that put it into the sandbox. `filter` is the descriptor that the filter of system
  /// calls will have.
  package func launcher(filter: Int32) throws(SandboxError) -> [String] {
    let bubblewrap = try Bubblewrap.current()
    try requireAddressSpace()
    var words = ["/usr/bin/env", "-i"]
    if geteuid() == 0 {
      words += try Self.droppingPrivileges(user: Self.unprivilegedUser, group: Self.unprivilegedUser)
    }
    words += [
      try Self.tool("prlimit"), "--core=0", "--nofile=\(limits.openFiles)", "--fsize=\(limits.fileBytes)",
      "--cpu=\(limits.processorSeconds):\(limits.processorSeconds + 1)", "--as=\(limits.memoryBytes)", "--",
      bubblewrap.path, "--unshare-all", "--unshare-user", "--die-with-parent", "--new-session", "--as-pid-1",
      "--hostname", "node", "--seccomp", "\(filter)",
    ]
    // Both are a second layer: `env -i` empties the environment, and the filter refuses new namespaces.
    if bubblewrap.clearsEnvironment { words.append("--clearenv") }
    if bubblewrap.disablesUserNamespaces { words.append("--disable-userns") }
    for path in ["/usr/lib", "/usr/lib64", "/usr/lib32"] where !isForBuilds && Self.exists(path) {
      words += ["--ro-bind", path, path]
    }
    for link in ["/lib", "/lib64", "/lib32", "/bin"] where link != "/bin" || isForBuilds {
      guard let target = try? FileManager.default.destinationOfSymbolicLink(atPath: link) else {
        // Older systems keep libraries there.
        if Self.exists(link) { words += ["--ro-bind", link, link] }
        continue
      }
      words += ["--symlink", target, link]
    }
    if Self.exists("/etc/ld.so.cache") { words += ["--ro-bind", "/etc/ld.so.cache", "/etc/ld.so.cache"] }
    words += ["--dev", "/dev", "--remount-ro", "/dev"]
    var environment = environment
    if limits.temporaryBytes > 0, bubblewrap.limitsTemporaryFolder {
      words += ["--size", "\(limits.temporaryBytes)", "--tmpfs", "/tmp"]
    } else if let scratchFolder {
      environment["TMPDIR"] = scratchFolder
      if environment["HOME"] == "/tmp" { environment["HOME"] = scratchFolder }
    }
    if isForBuilds { words += ["--proc", "/proc"] }
    for mount in mounts {
      words += [mount.isWritable ? "--bind" : "--ro-bind", mount.source, mount.target]
    }
    words += ["--remount-ro", "/"]
    for (name, value) in environment.sorted(by: { $0.key < $1.key }) { words += ["--setenv", name, value] }
    return words + ["--"]
  }

  /// A lower limit could change a grade, and only root can raise a hard limit.
  private func requireAddressSpace() throws(SandboxError) {
    var limit = rlimit()
    guard getrlimit(Int32(RLIMIT_AS.rawValue), &limit) == 0, limit.rlim_max < limits.memoryBytes else {
      return
    }
    throw .addressSpace(limitBytes: Int(limit.rlim_max))
  }

  /// The words before a command that make root run it as another user, with no way back.
  static func droppingPrivileges(user: uid_t, group: gid_t) throws(SandboxError) -> [String] {
    [
      try tool("setpriv"), "--reuid=\(user)", "--regid=\(group)", "--clear-groups", "--bounding-set=-all",
      "--no-new-privs",
    ]
  }

  /// Lets the programs inside write in a folder, but not in what lies in it already.
  package static func handOver(_ folder: URL) throws {
    guard geteuid() == 0 else { return }
    guard chown(folder.path, unprivilegedUser, unprivilegedUser) == 0 else {
      throw LabError("cannot give \(folder.path) to another user: \(String(cString: strerror(errno)))")
    }
  }

  /// The filter of system calls, as an open file.
  func makeFilter() throws(SandboxError) -> Int32 {
    let calls: lab_profile =
      switch profile {
      case .node: lab_profile_node
      case .interpreter: lab_profile_interpreter
      case .bridge: lab_profile_bridge
      case .build: lab_profile_build
      }
    let filter = lab_system_call_filter(calls)
    guard filter >= 0 else {
      throw .refused("no filter of system calls: \(String(cString: strerror(errno)))")
    }
    return filter
  }

  private static func exists(_ path: String) -> Bool { FileManager.default.fileExists(atPath: path) }

  /// A tool of the system's own, never one that a PATH names.
  static func tool(_ name: String) throws(SandboxError) -> String {
    for folder in ["/usr/bin", "/bin"] where FileManager.default.isExecutableFile(atPath: "\(folder)/\(name)")
    {
      return "\(folder)/\(name)"
    }
    throw SandboxError.missing(tool: name)
  }
}

/// Why there is no sandbox on this machine.
public enum SandboxError: Error, Sendable, Equatable, TextConvertible {
  case missing(tool: String)
  case refused(String)
  /// Something got out.
  case leaks([String])
  /// The hard limit of `ulimit -v` is below what a sandbox gets.
  case addressSpace(limitBytes: Int)

  /// The reason for a person.
  public var text: Text {
    switch self {
    case .missing(let tool):
      "there is no \(tool) on this machine. Install \(Text(verbatim: tool == "bwrap" ? "bubblewrap" : "util-linux"))"
    case .refused(let reason): "bubblewrap does not start: \(reason)"
    case .addressSpace(let bytes):
      "ulimit -v is \(bytes / 1_024) KiB, but the sandbox needs \(Sandbox.Limits.build.memoryBytes / 1_024) KiB of address space"
    case .leaks(let what): "the sandbox does not hold: \(what.joined(separator: "; "))"
    }
  }
}
