import Foundation
import Glibc

/// A tool of the system's that works on what nobody trusts: in one folder, within limits, and in a sandbox where there is one.
public struct BoundedTool {
  /// Where the folder is seen from inside the sandbox.
  private static let place = "/work"

  public let folder: URL
  public let isSandboxed: Bool
  /// Of each process.
  public let processorSeconds: Int
  /// Of each file that it writes.
  public let fileBytes: Int
  private static let memoryBytes = 1 << 30

  /// - Parameter folder: The only place where it can write.
  public init(in folder: URL, isSandboxed: Bool, processorSeconds: Int, fileBytes: Int) throws {
    self.folder = folder
    self.isSandboxed = isSandboxed
    self.processorSeconds = processorSeconds
    self.fileBytes = fileBytes
    if isSandboxed { try Sandbox.handOver(folder) } else { try StudentUser.current()?.handOver(folder) }
  }

  /// The folder as the tool sees it.
  public var path: String { isSandboxed ? Self.place : folder.path }

  /// A tool at work. What it prints on standard error is lost.
  public struct Running {
    /// To be closed by whoever reads it.
    public let output: Int32
    private let pid: pid_t

    fileprivate init(pid: pid_t, output: Int32) {
      self.pid = pid
      self.output = output
    }

    /// Ends it, if it is still at work, and returns the code that it left with; nil if a signal ended it.
    public func end(isDone: Bool) -> Int32? {
      if !isDone { kill(pid, SIGKILL) }
      var status: Int32 = 0
      while waitpid(pid, &status, 0) < 0 && errno == EINTR {}
      guard case .exited(let code) = ChildProcess.Ending(status: status) else { return nil }
      return code
    }
  }

  /// Starts it.
  ///
  /// - Parameter input: What it reads; nothing if there is none.
  public func start(_ words: [String], environment: [String: String], input: Int32?) throws -> Running {
    let pipe = try ProcessStart.makePipe()
    defer { close(pipe.write) }
    do {
      let pid = try start(words, environment, input, printingTo: pipe.write)
      return Running(pid: pid, output: pipe.read)
    } catch {
      close(pipe.read)
      throw error
    }
  }

  private func start(
    _ words: [String], _ environment: [String: String], _ input: Int32?, printingTo output: Int32
  ) throws -> pid_t {
    let tool = ["/usr/bin/env"] + words
    guard isSandboxed else {
      let bounds = [
        "/usr/bin/env", "prlimit", "--core=0", "--cpu=\(processorSeconds)", "--as=\(Self.memoryBytes)",
        "--fsize=\(fileBytes)", "--",
      ]
      return try ProcessStart.start(
        (StudentUser.current()?.launcher ?? []) + bounds + tool, environment: environment, printingTo: output,
        descriptors: [], input: input,
        hidesErrors: true)
    }
    let sandbox = Sandbox(
      limits: Sandbox.Limits(
        processorSeconds: processorSeconds, memoryBytes: Self.memoryBytes, fileBytes: fileBytes,
        temporaryBytes: 1 << 20),
      mounts: [
        Sandbox.Mount(source: "/usr", target: "/usr"),
        Sandbox.Mount(source: folder.path, target: Self.place, isWritable: true),
      ], environment: environment, profile: .build, scratchFolder: Self.place)
    let filter = try sandbox.makeFilter()
    defer { close(filter) }
    return try ProcessStart.start(
      sandbox.launcher(filter: 3) + tool, environment: [:], printingTo: output, descriptors: [filter],
      input: input, hidesErrors: true)
  }
}
