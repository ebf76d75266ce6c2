import Foundation
import Glibc
import Localization

/// Finds out why the sandbox does not start on this machine, and which command fixes that.
package enum SandboxRemedy {
  /// What is known about the machine.
  package struct Machine: Sendable {
    /// Kernel settings by their `sysctl` name.
    package var settings: [String: String] = [:]
    /// Whether a container filters this process's system calls.
    package var isInContainer = false
    /// The folders above the toolchain that the sandbox's user cannot enter.
    package var closedFolders: [String] = []

    /// Creates a machine without restrictions.
    package init() {}

    /// This machine.
    package static var current: Machine {
      var machine = Machine()
      for name in blockingSettings.map(\.name) + [appArmorSetting] {
        machine.settings[name] = KernelFile.lines(of: "/proc/sys/" + name.replacing(".", with: "/")).first
      }
      machine.isInContainer = KernelFile.lines(of: "/proc/self/status").contains("Seccomp:\t2")
      machine.closedFolders = (try? Toolchain.current().root).map(SandboxRemedy.closedFolders) ?? []
      return machine
    }
  }

  /// The folders on a path that other users cannot enter. That matters only for root, who runs student code as another user.
  package static func closedFolders(upTo path: URL) -> [String] {
    guard geteuid() == 0 else { return [] }
    var (folder, closed) = (path, [String]())
    while folder.path != "/" {
      if let status = try? FileStatus(atPath: folder.path), status.mode & 0o001 == 0 {
        closed.insert(folder.path, at: 0)
      }
      folder.deleteLastPathComponent()
    }
    return closed
  }

  private static let blockingSettings: [(name: String, blocking: String, allowing: String)] = [
    ("user.max_user_namespaces", "0", "15000"), ("kernel.unprivileged_userns_clone", "0", "1"),
  ]
  /// With 1, as on Ubuntu 24.04, only a program with an AppArmor profile can use a user namespace.
  private static let appArmorSetting: String = "kernel.apparmor_restrict_unprivileged_userns"

  /// The cause of a failed `SandboxProbe.check`, followed by the command that fixes it.
  package static func advice(for error: any Error, on machine: Machine = .current) -> Text {
    repair(for: error, on: machine)
      ?? "To see whether bubblewrap works at all, run: bwrap --unshare-all --ro-bind / / true"
  }

  /// The same, or nil if the cause is not known.
  package static func repair(for error: any Error, on machine: Machine = .current) -> Text? {
    switch error as? SandboxError {
    case nil: return "The sandbox needs a writable /var/tmp and, for Swift, a working toolchain."
    case .missing(let tool):
      let name = tool == "bwrap" ? "bubblewrap" : "util-linux"
      return "Run: sudo apt-get install \(name)"
    case .addressSpace:
      return
        "Start a shell without that hard limit, or ask your administrator to raise it. It is not the memory that is used."
    case .leaks: return "Do not grade on this machine until bubblewrap is the system's own again."
    case .refused(let reason):
      if reason.contains("LAB_BUBBLEWRAP") { return "Run: unset LAB_BUBBLEWRAP" }
      // Namespaces come first: if they are refused, bubblewrap never looks at a path.
      if !machine.closedFolders.isEmpty, reason.contains("source path") || reason.contains("execvp") {
        let folders = machine.closedFolders.map(\.asShellWord)
        return """
          Root runs the sandbox as the user nobody, who cannot reach the Swift toolchain. Run: chmod o+x \
          \(folders.joined(separator: " "))
          """
      }
      // Inside a container, the host's settings cannot be changed.
      if machine.isInContainer {
        return """
          This container forbids the sandbox's namespaces. Start it with: docker run --security-opt \
          seccomp=unconfined --security-opt apparmor=unconfined --security-opt systempaths=unconfined
          """
      }
      if let setting = blockingSettings.first(where: { machine.settings[$0.name] == $0.blocking }) {
        return """
          This system forbids unprivileged user namespaces. To allow them, run: echo \(setting.name)=\(setting.allowing) | \
          sudo tee -a /etc/sysctl.d/99-lab.conf && sudo sysctl --system
          """
      }
      if machine.settings[appArmorSetting] == "1" {
        let commands = """

            sudo apt-get install apparmor-profiles
            sudo cp /usr/share/apparmor/extra-profiles/bwrap-userns-restrict /etc/apparmor.d
            sudo apparmor_parser -r /etc/apparmor.d/bwrap-userns-restrict
          """
        return
          "AppArmor restricts user namespaces. To allow them for bubblewrap alone, also after a reboot, run:"
          + Text(verbatim: commands)
      }
      return nil
    }
  }
}
