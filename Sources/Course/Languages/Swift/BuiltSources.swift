import Foundation

/// What each source file held when a folder's object files were made from it.
///
/// The Swift driver knows a source file by its time of modification alone. Another content with the same time, from an
/// unpacked archive, from a copy that keeps times or from two edits within one tick of the file system's clock, keeps
/// the older object file. So `lab` compares contents, and removes the objects of the files that have changed: the
/// driver makes those anew, and builds the rest as it sees fit.
struct BuiltSources {
  private let file: URL
  private let products: URL
  private let digests: [String: UInt64]

  /// - Parameters:
  ///   - products: The folder that the build works in.
  ///   - digests: The digest of each source file now, by its path in its package: `Sources/Raft/Raft.swift`.
  init(products: URL, digests: [String: UInt64]) {
    file = products.appendingPathComponent("sources.json")
    self.products = products
    self.digests = digests
  }

  /// Whether the objects were made from exactly the present sources.
  var isCurrent: Bool { known == digests }

  private var known: [String: UInt64] {
    (try? JSONDecoder().decode([String: UInt64].self, from: Data(contentsOf: file))) ?? [:]
  }

  /// Removes the object files of sources that have changed since they were built; all if that is not known.
  ///
  /// The changed files are forgotten before they are built, so that a build that fails or is interrupted does not pass
  /// for one that was done.
  func removeOutdatedObjects() throws {
    let files = FileManager.default
    let known = known
    for (path, digest) in digests where known[path] != digest {
      guard let object = WeekCompilation.object(of: path).map(products.appendingPathComponent) else {
        continue
      }
      if files.fileExists(atPath: object.path) { try files.removeItem(at: object) }
    }
    try write(known.filter { digests[$0.key] == $0.value })
  }

  /// Notes that every source has been built as it is.
  func noteBuilt() throws { try write(digests) }

  private func write(_ known: [String: UInt64]) throws {
    try JSONEncoder().encode(known).write(to: file, options: .atomic)
  }
}
