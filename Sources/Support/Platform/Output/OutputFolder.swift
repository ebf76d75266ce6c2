import Foundation

/// A folder that a command fills, and brings up to date when it runs again.
package enum OutputFolder {
  /// Throws unless the folder is new, is empty apart from hidden files such as `.git`, or has the files of an earlier run.
  package static func check(_ path: String, option: String, earlierFiles: Set<String>) throws(UsageError) {
    let files = FileManager.default
    guard !path.isEmpty else { throw UsageError("\(option) needs a folder") }
    guard files.fileExists(atPath: path) else {
      let parent = URL(fileURLWithPath: path).deletingLastPathComponent().path
      guard FileSystem.isWritable(parent + "/.") else {
        throw UsageError("\(option): \(parent) is not a folder that you can write in")
      }
      return
    }
    guard FileSystem.isWritable(path + "/."), let names = try? files.contentsOfDirectory(atPath: path) else {
      throw UsageError("\(option): \(path) is not a folder that you can write in")
    }
    guard names.allSatisfy({ $0.hasPrefix(".") }) || earlierFiles.isSubset(of: names) else {
      throw UsageError("\(option): \(path) has other files. Name a new folder")
    }
  }
}
