import Foundation

/// Where the parts of an installed `lab` are. The student archive has the same layout, without the instructor's files.
package struct InstallLayout: Sendable {
  /// The folder with `bin`, `lib` and `share`, such as `~/.local`.
  package let prefix: URL

  /// Creates the layout under a prefix.
  package init(prefix: URL) { self.prefix = prefix }

  /// The layout around the running program. Its parts do not exist if the program is in a build folder.
  package static var current: InstallLayout {
    InstallLayout(prefix: CurrentProcess.executable.deletingLastPathComponent().deletingLastPathComponent())
  }

  /// The executable.
  package var program: URL { prefix.appendingPathComponent("bin/lab") }
  /// The shared libraries that the executable was built with.
  package var libraries: URL { prefix.appendingPathComponent("lib/lab") }
  /// LabKit's module and object files.
  package var compiledLabKit: URL { libraries.appendingPathComponent("LabKit") }
  /// LabKit's sources, the starters, the pages and the manual.
  package var courseFiles: URL { prefix.appendingPathComponent("share/lab") }
  /// The repository's `Labs`, `Solutions` and `Tests`.
  package var instructorFiles: URL { prefix.appendingPathComponent("share/lab-instructor") }
  /// The licences of the third-party code in the executable and the libraries.
  package var notices: URL { prefix.appendingPathComponent("share/doc/lab/THIRD-PARTY-NOTICES.txt") }

  /// The folder for this user's builds, which are made again if it is deleted.
  package static var cache: URL { userFolder("XDG_CACHE_HOME", otherwise: ".cache") }

  /// The folder for what `lab` remembers about this user's choices.
  package static var state: URL { userFolder("XDG_STATE_HOME", otherwise: ".local/state") }

  private static func userFolder(_ variable: String, otherwise pathInHome: String) -> URL {
    if let folder = ProcessInfo.processInfo.environment[variable], folder.hasPrefix("/") {
      return URL(fileURLWithPath: folder).appendingPathComponent("lab")
    }
    return home.appendingPathComponent(pathInHome + "/lab")
  }

  /// A folder in `cache`, which is created if needed; nil if it cannot be written.
  package static func cacheFolder(_ path: String) -> URL? {
    let folder = cache.appendingPathComponent(path)
    try? FileManager.default.createDirectory(at: folder, withIntermediateDirectories: true)
    return FileSystem.isWritable(folder.path) ? folder : nil
  }

  /// The user's home folder, as the shell has it.
  package static var home: URL {
    guard let home = ProcessInfo.processInfo.environment["HOME"], home.hasPrefix("/") else {
      return FileManager.default.homeDirectoryForCurrentUser
    }
    return URL(fileURLWithPath: home)
  }
}
