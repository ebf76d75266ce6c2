import Foundation

/// The shared libraries that every copy of `lab` brings along, so that its machine needs no package for them.
package enum BundledLibraries {
  private static let systemNames: [String] = ["libexpat.so.1", "libsqlite3.so.0"]

  /// The files that this process has loaded, by the name under which the loader looks for each.
  package static var files: [String: URL] {
    var files: [String: URL] = [:]
    for library in SwiftRuntime.libraries { files[library.lastPathComponent] = library }
    let mapped = SwiftRuntime.mappedFiles
    for name in systemNames {
      // The name is a link to a file with the release's number, such as libsqlite3.so.3.50.4.
      files[name] = mapped.first { $0.lastPathComponent.hasPrefix(name.dropLast()) }
    }
    return files
  }
}
