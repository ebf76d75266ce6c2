import Foundation
import Platform

/// A file that an option names, checked before the work that fills it.
struct OutputFile {
  private let url: URL

  init(_ path: String, option: String) throws {
    url = URL(fileURLWithPath: path)
    guard !FileManager.default.fileExists(atPath: url.path + "/."),
      FileSystem.isWritable(url.deletingLastPathComponent().path + "/.")
    else {
      throw UsageError("\(option): cannot write \(path). Name a file in a folder that exists")
    }
  }

  /// Whether it is the file at another path.
  func isSame(as path: String) -> Bool {
    url.resolvingSymlinksInPath() == URL(fileURLWithPath: path).resolvingSymlinksInPath()
  }

  func write(_ text: String) throws { try write(Data(text.utf8)) }

  func write(_ data: Data) throws { try data.write(to: url, options: .atomic) }
}
