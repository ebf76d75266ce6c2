import Foundation

/// What cannot be read, and where.
package struct FileProblem: Error, Equatable {
  package let line: Int?
  package let reason: String

  package init(line: Int?, reason: String) {
    self.line = line
    self.reason = reason
  }
}

/// The bytes of a table or a settings file.
package enum InputData {
  package static let maxBytes: Int = 10_000_000
  package static let tooLarge: FileProblem = FileProblem(
    line: nil, reason: "it is larger than \(maxBytes.megabytes), the limit for tables and settings")

  /// Reads a file. One that exceeds the limit is refused without reading the rest.
  package static func contents(ofFile path: String) throws(FileProblem) -> Data {
    var data = Data()
    do {
      let handle = try FileHandle(forReadingFrom: URL(fileURLWithPath: path))
      defer { try? handle.close() }
      while data.count <= maxBytes, let more = try handle.read(upToCount: 1 << 20), !more.isEmpty {
        data += more
      }
    } catch {
      let exists = FileManager.default.fileExists(atPath: path)
      throw FileProblem(line: nil, reason: exists ? "it cannot be read as a file" : "there is no such file")
    }
    guard data.count <= maxBytes else { throw tooLarge }
    return data
  }
}
