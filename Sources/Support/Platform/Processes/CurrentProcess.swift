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
}
