import Foundation
import Glibc
import Submissions
import TestSupport

/// Archives as no honest program writes them, made byte by byte.
enum HandMadeArchive {
  /// An entry of a tar archive, with whatever in its header.
  struct TarEntry {
    var name: [UInt8]
    var type: Character = "0"
    var content: [UInt8] = []
    /// The size that the header tells, if not the content's.
    var toldSize: Int?
    var link = ""

    init(
      _ name: String, type: Character = "0", _ content: String = "", toldSize: Int? = nil, link: String = ""
    ) {
      self.name = Array(name.utf8)
      self.type = type
      self.content = Array(content.utf8)
      self.toldSize = toldSize
      self.link = link
    }

    var bytes: [UInt8] {
      var header = [UInt8](repeating: 0, count: 512)
      var checksum = 0
      func put(_ text: [UInt8], at place: Int) {
        header.replaceSubrange(place..<place + text.count, with: text)
        // A loop over the whole header would take seconds for 100,000 entries in an unoptimised build.
        var index = 0
        while index < text.count { (checksum, index) = (checksum + Int(text[index]), index + 1) }
      }
      put(name, at: 0)
      put(Array("0000644".utf8), at: 100)
      put(Array(String(toldSize ?? content.count, radix: 8).utf8), at: 124)
      put(Array("        ".utf8), at: 148)
      put(Array(String(type).utf8), at: 156)
      put(Array(link.utf8), at: 157)
      put(Array("ustar\u{0}00".utf8), at: 257)
      put(Array(String(checksum, radix: 8).utf8) + [0], at: 148)
      return header + content + [UInt8](repeating: 0, count: (512 - content.count % 512) % 512)
    }
  }

  static let tarEnd = [UInt8](repeating: 0, count: 1_024)

  static func tar(_ entries: [TarEntry]) -> [UInt8] { entries.flatMap(\.bytes) + tarEnd }
}

/// A folder that goes when the test has ended.
final class TemporaryFolder {
  let url = FileManager.default.temporaryDirectory.appendingPathComponent("lab-submissions-\(UUID())")

  init() throws { try FileManager.default.createDirectory(at: url, withIntermediateDirectories: true) }
  deinit { try? FileManager.default.removeItem(at: url) }

  @discardableResult func write(_ name: String, _ bytes: some Sequence<UInt8>) throws -> String {
    let file = url.appendingPathComponent(name)
    try FileManager.default.createDirectory(
      at: file.deletingLastPathComponent(), withIntermediateDirectories: true)
    // Foundation would wait for the disk each time, and so would a file that is written again.
    unlink(file.path)
    let array = Array(bytes)
    guard let stream = fopen(file.path, "w"), fwrite(array, 1, array.count, stream) == array.count,
      fclose(stream) == 0
    else { throw CocoaError(.fileWriteUnknown) }
    return file.path
  }

  @discardableResult func write(_ name: String, _ text: String) throws -> String {
    try write(name, Data(text.utf8))
  }
}

/// What comes of reading a submission, as a test compares it.
func refusal(of path: String, limits: SubmissionLimits = SubmissionLimits()) -> SubmissionRefusal? {
  var reader = SubmissionReader()
  reader.limits = limits
  do {
    _ = try reader.read(path)
    return nil
  } catch { return error }
}

/// The folder of the project's own sources.
let repository = LabProcess.repository.resolvingSymlinksInPath()
