import CZlib
import Platform

/// Reads a zip file by its central directory, and compares every file's own header with it.
struct ZipReader {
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

  static func read(_ file: OpenFile, into intake: inout SubmissionIntake) throws(SubmissionRefusal) {
    var reader = ZipReader(file: file, size: try SubmissionRefusal.reading("", file.status).size)
    let entries = try reader.entries(most: intake.limits.entries)
    intake.expect(entries.compactMap { try? EntryName($0.name, hasBackslashes: true) })
    for entry in entries { try reader.read(entry, into: &intake) }
  }

  private init(file: OpenFile, size: Int) {
    self.file = file
    self.size = size
  }

  /// What the central directory says of a file.
  private struct Entry {
    var name: [UInt8]
    var flags, method, packedSize, size, checksum, offset: Int
    var mode: UInt32
    var isEncrypted: Bool { flags & 1 != 0 }
    /// Whether checksum and sizes follow the content, and are 0 in the header before it.
    var hasDescriptor: Bool { flags & 8 != 0 }
  }

  // MARK: The central directory

  private mutating func entries(most: Int) throws(SubmissionRefusal) -> [Entry] {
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
  private func endOfDirectory() throws(SubmissionRefusal) -> DirectoryEnd {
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

  private func zip64End(at offset: Int) throws(SubmissionRefusal) -> DirectoryEnd {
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

  private mutating func read(_ entry: Entry, into intake: inout SubmissionIntake) throws(SubmissionRefusal) {
    let name = try EntryName(entry.name, hasBackslashes: true)
    // Programs for Windows leave the mode empty.
    let type = entry.mode & EntryKind.typeMask
    let kind: EntryKind = type == 0 ? (name.namesFolder ? .folder : .file) : EntryKind(mode: entry.mode)
    if !name.parts.isEmpty && name.passedOver == nil && entry.isEncrypted {
      throw .unsupported("is encrypted", instead: "Pack it without a password")
    }
    guard try intake.begin(name, kind, size: entry.size) else { return }
    guard !name.namesFolder else { throw .damaged("\(name.path) is both a file and a folder") }
    guard entry.method == 0 || entry.method == 8 else {
      throw .unsupported(
        "uses an unsupported compression method (\(entry.method))", instead: "Pack it as an ordinary zip")
    }
    try intake.limits.check(unpacked: entry.size, from: entry.packedSize)
    // What cannot be made smaller grows by a few bytes; all of it is read at once.
    guard entry.packedSize <= entry.size + entry.size / 8 + 1_024 else {
      throw .damaged("a size in it is wrong")
    }
    let content = try contentPlace(of: entry, name)
    guard !used.contains(where: { $0.overlaps(content) }) else {
      throw .damaged("\(name.path) shares its content with another file")
    }
    used.append(content)
    let checksum =
      try entry.method == 0
      ? store(content, entry, into: &intake) : inflate(content, entry, into: &intake)
    guard checksum == entry.checksum else { throw .damaged("the checksum of \(name.path) is wrong") }
    intake.end()
  }

  /// Where a file's content lies. Throws if its own header says anything else than the central directory.
  private func contentPlace(of entry: Entry, _ name: EntryName) throws(SubmissionRefusal) -> Range<Int> {
    guard entry.offset + 30 <= filesEnd else { throw .damaged("\(name.path) is not where it should be") }
    let header = try bytes(entry.offset..<entry.offset + 30)
    let nameLength = header.number(at: 26, bytes: 2)
    let start = entry.offset + 30 + nameLength + header.number(at: 28, bytes: 2)
    guard header.number(at: 0, bytes: 4) == 0x0403_4B50, start + entry.packedSize <= filesEnd else {
      throw .damaged("\(name.path) is not where it should be")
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
    else { throw .damaged("it has conflicting headers for \(name.path)") }
    return start..<start + entry.packedSize
  }

  /// Takes content that is not compressed, and returns its checksum.
  private func store(
    _ place: Range<Int>, _ entry: Entry, into intake: inout SubmissionIntake
  ) throws(SubmissionRefusal) -> Int {
    guard entry.size == entry.packedSize else { throw .damaged("a size in it is wrong") }
    let content = try bytes(place).bytes
    try intake.append(content)
    return Int(crc32(0, content, UInt32(content.count)))
  }

  /// Takes compressed content, never more than was announced, and returns its checksum.
  private func inflate(
    _ place: Range<Int>, _ entry: Entry, into intake: inout SubmissionIntake
  ) throws(SubmissionRefusal) -> Int {
    // No more than the limits for all files, as the sizes have been checked.
    let input = try bytes(place).bytes
    let inflater = Inflater(.raw)
    var output = [UInt8](repeating: 0, count: 1 << 16)
    var taken = 0
    var given = 0
    var checksum: UInt = 0
    while true {
      guard let step = inflater.inflate(input, taken..<input.count, into: &output, output.indices) else {
        throw .damaged("its compressed data is corrupt")
      }
      taken += step.taken
      given += step.given
      guard given <= entry.size else { throw .damaged("a file in it is larger than its declared size") }
      try intake.append(output[..<step.given])
      checksum = crc32(checksum, output, UInt32(step.given))
      if step.isAtEnd { break }
      guard step.taken > 0 || step.given > 0 else { throw .damaged("a file in it is truncated") }
    }
    guard given == entry.size, taken == input.count else { throw .damaged("a size in it is wrong") }
    return Int(checksum)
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
    func longNumber(at place: Int) throws(SubmissionRefusal) -> Int {
      let value = number(at: place, bytes: 8)
      guard (0..<1 << 54).contains(value) else { throw .damaged("a size in it is invalid") }
      return value
    }

    /// Replaces the numbers that did not fit into four bytes with those in zip64's extra field (APPNOTE 4.5.3).
    func widened(_ numbers: [Int], extra: Range<Int>) throws(SubmissionRefusal) -> [Int] {
      guard numbers.contains(ZipReader.seeZip64) else { return numbers }
      var place = extra.lowerBound
      while place + 4 <= extra.upperBound, number(at: place, bytes: 2) != 1 {
        place += 4 + number(at: place + 2, bytes: 2)
      }
      var numbers = numbers
      place += 4
      for index in numbers.indices where numbers[index] == ZipReader.seeZip64 {
        guard place + 8 <= extra.upperBound else { throw .damaged("a size in it is missing") }
        numbers[index] = try longNumber(at: place)
        place += 8
      }
      return numbers
    }
  }

  private func bytes(_ range: Range<Int>) throws(SubmissionRefusal) -> Fields {
    guard range.upperBound <= size else { throw .damaged("it is truncated") }
    var bytes = [UInt8](repeating: 0, count: range.count)
    var filled = 0
    while filled < bytes.count {
      let count = try SubmissionRefusal.reading {
        try file.read(into: &bytes, filled..<range.count, at: range.lowerBound + filled)
      }
      guard count > 0 else { throw .damaged("it is truncated") }
      filled += count
    }
    return Fields(bytes: bytes, offset: range.lowerBound)
  }
}
