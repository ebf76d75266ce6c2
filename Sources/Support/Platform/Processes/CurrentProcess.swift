import Foundation
import Glibc
import LinuxCalls

/// The process that is running.
package enum CurrentProcess {
  /// A path that leads to this very program, even after its file was replaced.
  package static let programPath = "/proc/self/exe"

  /// The program's file.
  package static var executable: URL { URL(fileURLWithPath: programPath).resolvingSymlinksInPath() }

  /// The folder that the user is in.
  package static var folder: URL { URL(fileURLWithPath: FileManager.default.currentDirectoryPath) }

  package static var id: Int32 { getpid() }

  package static var userID: UInt32 { getuid() }

  /// Whether the system shows its processes in `/proc`. Some containers do not.
  package static var hasProcessTable: Bool { FileManager.default.fileExists(atPath: "/proc/self/stat") }

  /// Has the system kill this process when its parent ends.
  package static func endWithParent() { lab_die_with_parent() }

  /// The peak of this process's memory since the last call, in MiB.
  package static func takePeakMebibytes() -> Double {
    let status = (try? String(contentsOfFile: "/proc/self/status", encoding: .utf8)) ?? ""
    let line = status.split(separator: "\n").first { $0.hasPrefix("VmHWM:") } ?? ""
    try? Data("5".utf8).write(to: URL(fileURLWithPath: "/proc/self/clear_refs"))
    return (line.split(separator: " ").dropFirst().first.flatMap { Double($0) } ?? 0) / 1_024
  }
}
