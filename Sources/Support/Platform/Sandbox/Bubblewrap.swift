import Foundation

/// The machine's bubblewrap, and which of its newer options it has.
package struct Bubblewrap: Sendable {
  let path: String
  /// `--clearenv`, since 0.5.
  let clearsEnvironment: Bool
  /// `--size`, since 0.7.
  let limitsTemporaryFolder: Bool
  /// `--disable-userns`, since 0.8.
  let disablesUserNamespaces: Bool

  /// The system's, or the one that `LAB_BUBBLEWRAP` names.
  package static func current() throws(SandboxError) -> Bubblewrap { try found.get() }

  private static let found = Result { () throws(SandboxError) -> Bubblewrap in
    guard let path = ProcessInfo.processInfo.environment["LAB_BUBBLEWRAP"] else {
      return Bubblewrap(path: try Sandbox.tool("bwrap"))
    }
    guard path.hasPrefix("/"), FileManager.default.isExecutableFile(atPath: path) else {
      throw .refused("LAB_BUBBLEWRAP is \"\(path)\", which is not the absolute path of a program")
    }
    return Bubblewrap(path: path)
  }

  private init(path: String) {
    // Distributions backport options, so the version proves nothing. Options are parsed in order, and --version exits.
    func accepts(_ options: String...) -> Bool {
      (try? Tool.run([path] + options + ["--version"], printingTo: nil)) == true
    }
    self.path = path
    clearsEnvironment = accepts("--clearenv")
    limitsTemporaryFolder = accepts("--size", "1048576", "--tmpfs", "/tmp")
    disablesUserNamespaces = accepts("--unshare-user", "--disable-userns")
  }

  /// The options that it lacks. The sandbox gives the same guarantees without them.
  package var missingOptions: [String] {
    [
      (clearsEnvironment, "--clearenv"), (limitsTemporaryFolder, "--size"),
      (disablesUserNamespaces, "--disable-userns"),
    ]
    .filter { !$0.0 }.map(\.1)
  }
}
