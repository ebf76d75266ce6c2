import Archives
import CZlib
import Foundation
import Submissions

/// A zip file's entry with headers that may say anything.
struct ZipEntry {
  var name: [UInt8]
  var content: [UInt8]
  var isCompressed = true
  var mode: UInt16 = 0o100644
  var flags: UInt16 = 1 << 11
  /// What the central directory says, if not the truth.
  var toldSize: Int?
  /// What the header before the content says, if not the truth.
  var toldLocalSize: Int?
  var toldChecksum: UInt?
  var localName: [UInt8]?
  var method: UInt16?
  /// Where its header lies, if it lies in another entry's content and is not written again.
  var borrowedOffset: Int?

  init(_ name: String, _ content: String = "") {
    self.name = Array(name.utf8)
    self.content = Array(content.utf8)
  }

  func with(_ change: (inout ZipEntry) -> Void) -> ZipEntry {
    var copy = self
    change(&copy)
    return copy
  }
}

extension HandMadeArchive {
  static func zip(_ entries: [ZipEntry], isZip64: Bool = false) -> [UInt8] {
    var bytes: [UInt8] = []
    var directory: [UInt8] = []
    func number(_ value: Int, _ count: Int) -> [UInt8] {
      (0..<count).map { UInt8(truncatingIfNeeded: value >> (8 * $0)) }
    }
    for entry in entries {
      // gzip's header has ten bytes, its end eight.
      let packed =
        entry.isCompressed
        ? Array(Zlib.compress(entry.content, as: .gzip).dropFirst(10).dropLast(8)) : entry.content
      let checksum = Int(entry.toldChecksum ?? crc32(0, entry.content, UInt32(entry.content.count)))
      let method = number(Int(entry.method ?? (entry.isCompressed ? 8 : 0)), 2)
      func common(size: Int) -> [UInt8] {
        number(20, 2) + number(Int(entry.flags), 2) + method + number(0, 4) + number(checksum, 4)
          + number(isZip64 ? -1 : packed.count, 4) + number(isZip64 ? -1 : size, 4)
      }
      let extra =
        isZip64 ? number(1, 2) + number(16, 2) + number(entry.content.count, 8) + number(packed.count, 8) : []
      let offset = entry.borrowedOffset ?? bytes.count
      directory +=
        number(0x0201_4B50, 4) + number(3 << 8 | 20, 2) + common(size: entry.toldSize ?? entry.content.count)
        + number(entry.name.count, 2) + number(extra.count, 8) + number(Int(entry.mode) << 16, 4)
        + number(offset, 4)
        + entry.name + extra
      if entry.borrowedOffset != nil { continue }
      let localName = entry.localName ?? entry.name
      bytes +=
        number(0x0403_4B50, 4) + common(size: entry.toldLocalSize ?? entry.toldSize ?? entry.content.count)
        + number(localName.count, 2) + number(extra.count, 2) + localName + extra + packed
    }
    let end =
      number(0x0605_4B50, 4) + number(0, 4) + number(entries.count, 2) + number(entries.count, 2)
      + number(directory.count, 4) + number(bytes.count, 4) + number(0, 2)
    guard isZip64 else { return bytes + directory + end }
    let record = [
      (0x0606_4B50, 4), (44, 8), (45 << 16 | 45, 4), (0, 8), (entries.count, 8), (entries.count, 8),
      (directory.count, 8), (bytes.count, 8),
    ]
    let locator = [(0x0706_4B50, 4), (0, 4), (bytes.count + directory.count, 8), (1, 4)]
    return bytes + directory + (record + locator).flatMap(number) + end.prefix(16) + number(-1, 4)
      + number(0, 2)
  }
}
