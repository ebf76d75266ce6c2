import Foundation
import Platform

/// A file that an option names, checked before the work that fills it.
struct OutputFile {
  private let url: URL

  /// - Parameter kind: What it may replace; nil if the caller checks that.
  init(_ path: String, kind: OutputKind?, option: String) throws {
    url = URL(fileURLWithPath: path)
    guard !FileManager.default.fileExists(atPath: url.path + "/."),
      FileSystem.isWritable(url.deletingLastPathComponent().path + "/.")
    else {
      throw UsageError("\(option): cannot write \(path). Name a file in a folder that exists")
    }
    guard kind?.mayReplace(path) ?? true else {
      throw UsageError(
        "\(option): \(path) is another kind of file, and is never overwritten. Name another file.")
    }
  }

  func write(_ text: String) throws { try write(Data(text.utf8)) }

  func write(_ data: Data) throws { try data.write(to: url, options: .atomic) }
}
