import Foundation
import Platform

/// Reads a zip file by its central directory, and compares every file's own header with it.
package struct ZipArchive {
  /// Why an archive cannot be read.
  package enum Problem: Error {
    case unreadable(SystemError)
    /// It contradicts itself or ends too early.
    case damaged(Text)
    /// It uses something that is not supported, with what to do instead.
    case unsupported(Text, instead: Text)
    case tooManyEntries(most: Int)
  }

  /// In the order of the central directory.
  package private(set) var entries: [Entry] = []
  private let file: OpenFile
  private let size: Int
  /// Where the central directory begins, and so the files end.
  private var filesEnd = 0
  /// Which bytes of the archive were read as files' content. A bomb without nesting uses the same ones many times.
  private var used: [Range<Int>] = []

  private static let mostDirectoryBytes = 16 << 20
  /// What stands for a number that is told in zip64's longer fields.
  private static let seeZip64 = 0xFFFF_FFFF
  /// Programs that write to a pipe or a tape fill their last block with zeros.
  private static let maxPaddingBytes = 1 << 16

  /// Reads the central directory.
  package init(_ file: OpenFile, maxEntries: Int) throws(Problem) {
    self.file = file
    do { size = try file.status().size } catch { throw .unreadable(error) }
    entries = try readEntries(most: maxEntries)
  }

  /// What the central directory says of a file.
  package struct Entry {
    /// Its path, in no particular encoding.
    package var name: [UInt8]
    var flags, method: Int
    /// Its sizes in the archive and outside it.
    package var packedSize, size: Int
    var checksum, offset: Int
    /// Its type and permissions. Programs for Windows leave that 0.
    package var mode: UInt32

    /// Throws if its content is encrypted or compressed in an unusual way.
    package func requireReadable() throws(Problem) {
      guard flags & 1 == 0 else { throw .unsupported("is encrypted", instead: "Pack it without a password") }
      guard method == 0 || method == 8 else {
        throw .unsupported(
          "uses an unsupported compression method (\(method))", instead: "Pack it as an ordinary zip")
      }
    }

    /// Whether checksum and sizes follow the content, and are 0 in the header before it.
    var hasDescriptor: Bool { flags & 8 != 0 }
  }

  // MARK: The central directory

  private mutating func readEntries(most: Int) throws(Problem) -> [Entry] {
    let end = try endOfDirectory()
    let (count, length, start) = (end.count, end.length, end.start)
    guard end.isSingleFile else {
      throw .unsupported("is one part of a split zip archive", instead: "Pack it as a single zip file")
    }
    guard count <= most else { throw .tooManyEntries(most: most) }
    guard start + length == end.offset, length <= Self.mostDirectoryBytes else {
      throw .damaged("its list of files is not where it should be")
    }
    filesEnd = start
    let directory = try bytes(start..<start + length)
    var entries: [Entry] = []
    var place = 0
    for _ in 0..<count {
      guard place + 46 <= length, directory.number(at: place, bytes: 4) == 0x0201_4B50 else {
        throw .damaged("its list of files cannot be read")
      }
      let field = { (offset: Int, bytes: Int) in directory.number(at: place + offset, bytes: bytes) }
      let nameEnd = place + 46 + field(28, 2)
      let next = nameEnd + field(30, 2) + field(32, 2)
      guard next <= length else { throw .damaged("its list of files cannot be read") }
      let numbers = try directory.widened(
        [field(24, 4), field(20, 4), field(42, 4)], extra: nameEnd..<nameEnd + field(30, 2))
      entries.append(
        Entry(
          name: Array(directory.bytes[place + 46..<nameEnd]), flags: field(8, 2), method: field(10, 2),
          packedSize: numbers[1], size: numbers[0], checksum: field(16, 4), offset: numbers[2],
          mode: UInt32(field(40, 2))))
      place = next
    }
    guard place == length else { throw .damaged("its list of files cannot be read") }
    return entries
  }

  /// What the records at the end of the archive say about the central directory.
  private struct DirectoryEnd {
    var count, length, start: Int
    /// Where these records begin.
    var offset: Int
    var isSingleFile: Bool
  }

  /// Finds the last record, which a comment and padding may follow, and the zip64 record if one precedes it.
  private func endOfDirectory() throws(Problem) -> DirectoryEnd {
    let tail = try bytes(max(0, size - 22 - 0xFFFF - 20 - Self.maxPaddingBytes)..<size)
    let paddingStart = (tail.bytes.lastIndex { $0 != 0 } ?? 0) + 1
    for place in stride(from: tail.bytes.count - 22, through: 0, by: -1)
    where tail.number(at: place, bytes: 4) == 0x0605_4B50
      && (paddingStart...tail.bytes.count).contains(place + 22 + tail.number(at: place + 20, bytes: 2))
    {
      if place >= 20 && tail.number(at: place - 20, bytes: 4) == 0x0706_4B50 {
        return try zip64End(at: tail.longNumber(at: place - 12))
      }
      let count = tail.number(at: place + 10, bytes: 2)
      return DirectoryEnd(
        count: count, length: tail.number(at: place + 12, bytes: 4),
        start: tail.number(at: place + 16, bytes: 4),
        offset: tail.offset + place,
        isSingleFile: tail.number(at: place + 4, bytes: 4) == 0
          && tail.number(at: place + 8, bytes: 2) == count)
    }
    throw .damaged("it is truncated")
  }

  private func zip64End(at offset: Int) throws(Problem) -> DirectoryEnd {
    let record = try bytes(offset..<offset + 56)
    guard record.number(at: 0, bytes: 4) == 0x0606_4B50 else {
      throw .damaged("its list of files is not where it should be")
    }
    let count = try record.longNumber(at: 32)
    let countInThisFile = try record.longNumber(at: 24)
    return DirectoryEnd(
      count: count, length: try record.longNumber(at: 40), start: try record.longNumber(at: 48),
      offset: offset,
      isSingleFile: record.number(at: 16, bytes: 8) == 0 && countInThisFile == count)
  }

  // MARK: A file

  /// The content of a file, which is never larger than its entry says. The caller limits that size.
  ///
  /// - Parameter path: What an error calls the file.
  package mutating func content(of entry: Entry, named path: String) throws(Problem) -> Data {
    try entry.requireReadable()
    // What cannot be made smaller grows by a few bytes; all of it is read at once.
    guard entry.packedSize <= entry.size + entry.size / 8 + 1_024 else {
      throw .damaged("a size in it is wrong")
    }
    let place = try contentPlace(of: entry, path)
    guard !used.contains(where: { $0.overlaps(place) }) else {
      throw .damaged("\(path) shares its content with another file")
    }
    used.append(place)
    let packed = try bytes(place).bytes
    let content = try entry.method == 0 ? Data(packed) : inflate(packed, maxBytes: entry.size)
    guard content.count == entry.size else { throw .damaged("a size in it is wrong") }
    guard Zlib.checksum(of: content) == entry.checksum else {
      throw .damaged("the checksum of \(path) is wrong")
    }
    return content
  }

  /// Where a file's content lies. Throws if its own header says anything else than the central directory.
  private func contentPlace(of entry: Entry, _ path: String) throws(Problem) -> Range<Int> {
    guard entry.offset + 30 <= filesEnd else { throw .damaged("\(path) is not where it should be") }
    let header = try bytes(entry.offset..<entry.offset + 30)
    let nameLength = header.number(at: 26, bytes: 2)
    let start = entry.offset + 30 + nameLength + header.number(at: 28, bytes: 2)
    guard header.number(at: 0, bytes: 4) == 0x0403_4B50, start + entry.packedSize <= filesEnd else {
      throw .damaged("\(path) is not where it should be")
    }
    let rest = try bytes(entry.offset + 30..<start)
    let ownName = Array(rest.bytes[..<nameLength])
    let sizes = try rest.widened(
      [header.number(at: 22, bytes: 4), header.number(at: 18, bytes: 4)], extra: nameLength..<rest.bytes.count
    )
    let numbers = zip(
      sizes + [header.number(at: 14, bytes: 4)], [entry.size, entry.packedSize, entry.checksum])
    let isSame = numbers.allSatisfy { own, expected in own == expected || (entry.hasDescriptor && own == 0) }
    guard isSame, ownName == entry.name, header.number(at: 8, bytes: 2) == entry.method,
      (header.number(at: 6, bytes: 2) ^ entry.flags) & 1 == 0
    else { throw .damaged("it has conflicting headers for \(path)") }
    return start..<start + entry.packedSize
  }

  private func inflate(_ packed: [UInt8], maxBytes: Int) throws(Problem) -> Data {
    do { return try Zlib.decompress(packed, as: .raw, maxBytes: maxBytes) } catch {
      switch error {
      case .corrupt: throw .damaged("its compressed data is corrupt")
      case .tooLarge: throw .damaged("a file in it is larger than its declared size")
      case .truncated: throw .damaged("a file in it is truncated")
      }
    }
  }

  // MARK: Bytes

  /// Bytes of the archive, with where they lie in it.
  private struct Fields {
    var bytes: [UInt8]
    var offset: Int

    /// Numbers have their lowest byte first.
    func number(at place: Int, bytes count: Int) -> Int {
      (0..<count).reduce(0) { $0 | Int(bytes[place + $1]) << (8 * $1) }
    }

    /// An eight-byte number, small enough that sums of such numbers cannot overflow.
    func longNumber(at place: Int) throws(Problem) -> Int {
      let value = number(at: place, bytes: 8)
      guard (0..<1 << 54).contains(value) else { throw .damaged("a size in it is invalid") }
      return value
    }

    /// Replaces the numbers that did not fit into four bytes with those in zip64's extra field (APPNOTE 4.5.3).
    func widened(_ numbers: [Int], extra: Range<Int>) throws(Problem) -> [Int] {
      guard numbers.contains(ZipArchive.seeZip64) else { return numbers }
      var place = extra.lowerBound
      while place + 4 <= extra.upperBound, number(at: place, bytes: 2) != 1 {
        place += 4 + number(at: place + 2, bytes: 2)
      }
      var numbers = numbers
      place += 4
      for index in numbers.indices where numbers[index] == ZipArchive.seeZip64 {
        guard place + 8 <= extra.upperBound else { throw .damaged("a size in it is missing") }
        numbers[index] = try longNumber(at: place)
        place += 8
      }
      return numbers
    }
  }

  private func bytes(_ range: Range<Int>) throws(Problem) -> Fields {
    guard range.upperBound <= size else { throw .damaged("it is truncated") }
    var bytes = [UInt8](repeating: 0, count: range.count)
    var filled = 0
    while filled < bytes.count {
      let count: Int
      do {
        count = try file.read(into: &bytes, filled..<range.count, at: range.lowerBound + filled)
      } catch { throw .unreadable(error) }
      guard count > 0 else { throw .damaged("it is truncated") }
      filled += count
    }
    return Fields(bytes: bytes, offset: range.lowerBound)
  }
}
