import Foundation

/// The Swift runtime that this process runs on. Swift has no stable ABI on Linux, so no other version will do.
package enum SwiftRuntime {
  private static let namePrefixes: [String] = [
    "libswift", "libFoundation", "lib_Foundation", "libdispatch", "libBlocksRuntime",
  ]

  /// The runtime's shared libraries, from where they were loaded.
  package static var libraries: [URL] {
    mappedFiles.filter {
      $0.pathExtension == "so" && namePrefixes.contains(where: $0.lastPathComponent.hasPrefix)
    }
  }

  /// The files in this process's address space.
  static var mappedFiles: [URL] {
    let paths = KernelFile.lines(of: "/proc/self/maps").map { String($0.drop { $0 != "/" }) }
    return Set(paths).subtracting([""]).sorted().map { URL(fileURLWithPath: $0) }
  }
}
