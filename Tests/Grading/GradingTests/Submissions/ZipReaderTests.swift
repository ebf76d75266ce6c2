import Foundation
import Localization
import Submissions
import Testing

@Suite("Zip files")
struct ZipReaderTests {
  private static let raft = ZipEntry(
    "week1/Sources/Raft/Raft.swift", String(repeating: "struct Raft {}\n", count: 40))

  private func read(_ bytes: [UInt8]) throws -> SubmittedFiles {
    let folder = try TemporaryFolder()
    return try SubmissionReader().read(folder.write("a.zip", bytes))
  }

  @Test("files are read, stored or compressed, with what Windows and macOS make of them")
  func ordinary() throws {
    let entries = [
      Self.raft, Self.raft.with { $0.name = Array("week1\\b.swift".utf8) },
      Self.raft.with { $0.name = Array("c".utf8) }.with { $0.isCompressed = false },
      ZipEntry("week1/").with { $0.mode = 0 }, ZipEntry("__MACOSX/week1/._Raft.swift", "x"),
      ZipEntry(".DS_Store"),
      ZipEntry("empty").with { $0.mode = 0 },
    ]
    let read = try read(HandMadeArchive.zip(entries))
    #expect(read.files.keys.sorted() == ["c", "empty", "week1/Sources/Raft/Raft.swift", "week1/b.swift"])
    #expect(read.files["c"] == Data(Self.raft.content))
    #expect(read.files["week1/b.swift"] == Data(Self.raft.content))
    #expect(read.passedOver == ["__MACOSX": 1, ".DS_Store": 1])
  }

  @Test(
    "a link or a device is noted and not made",
    arguments: [(0o120777, EntryKind.symbolicLink), (0o020644, .device)])
  func irregular(mode: Int, kind: EntryKind) throws {
    let link = ZipEntry("a", "/etc/passwd").with { $0.mode = UInt16(mode) }
    let read = try read(HandMadeArchive.zip([link, Self.raft]))
    #expect(read.irregular == ["a": kind])
    #expect(read.files.count == 1)
  }

  @Test("headers that lie are refused", arguments: Lie.allCases)
  func lies(lie: Lie) throws {
    #expect(throws: lie.refusal) { try read(HandMadeArchive.zip([Self.raft.with(lie.tell)])) }
  }

  enum Lie: CaseIterable {
    case localSize, bothSizesSmaller, bothSizesLarger, hugeSize, checksum, name, encrypted, method, zip64

    func tell(_ entry: inout ZipEntry) {
      switch self {
      case .localSize: entry.toldLocalSize = 5
      case .bothSizesSmaller: entry.toldSize = 599
      case .bothSizesLarger: entry.toldSize = 601
      case .hugeSize: entry.toldSize = 4_000_000_000
      case .checksum: entry.toldChecksum = 5
      case .name: entry.localName = Array("week1/Sources/Raft/Evil.swift".utf8)
      case .encrypted: entry.flags |= 1
      case .method: entry.method = 14
      case .zip64: entry.toldLocalSize = 0xFFFF_FFFF
      }
    }

    var refusal: SubmissionRefusal {
      switch self {
      case .localSize, .name: .damaged("it has conflicting headers for week1/Sources/Raft/Raft.swift")
      case .bothSizesSmaller: .damaged("a file in it is larger than its declared size")
      case .bothSizesLarger: .damaged("a size in it is wrong")
      case .hugeSize: .tooLarge(most: 20_000_000)
      case .checksum: .damaged("the checksum of week1/Sources/Raft/Raft.swift is wrong")
      case .encrypted: .unsupported("is encrypted", instead: "Pack it without a password")
      case .zip64: .damaged("a size in it is missing")
      case .method:
        .unsupported("uses an unsupported compression method (14)", instead: "Pack it as an ordinary zip")
      }
    }
  }

  @Test("names are held to the same rules as in any archive")
  func names() throws {
    for name in ["../evil", "..\\evil", "/evil", "\\evil", "C:\\evil", "a\u{0}b"] {
      #expect {
        try read(HandMadeArchive.zip([ZipEntry(name, "x")]))
      } throws: { error in
        if case SubmissionRefusal.unsafeName = error { true } else { false }
      }
    }
    #expect(throws: SubmissionRefusal.sameName("a.swift", "A.swift")) {
      try read(HandMadeArchive.zip([ZipEntry("a.swift", "x"), ZipEntry("A.swift", "y")]))
    }
  }

  @Test("a bomb whose files share one content is refused, and one of zeros is")
  func bombs() throws {
    // The first file's content is the second with its header.
    let inner = HandMadeArchive.zip([Self.raft])
    let outer = ZipEntry("outer").with { $0.content = inner }.with { $0.isCompressed = false }
    let borrowed = Self.raft.with { $0.borrowedOffset = 30 + outer.name.count }
    #expect(
      throws: SubmissionRefusal.damaged("week1/Sources/Raft/Raft.swift shares its content with another file")
    ) {
      try read(HandMadeArchive.zip([outer, borrowed]))
    }
    let zeros = ZipEntry("zeros").with { $0.content = [UInt8](repeating: 0, count: 19_000_000) }
    #expect(throws: SubmissionRefusal.compressedTooMuch(most: 100)) { try read(HandMadeArchive.zip([zeros])) }
  }

  @Test("a truncated zip file is refused, wherever it ends")
  func truncated() throws {
    let archive = HandMadeArchive.zip([Self.raft])
    for length in 4..<archive.count {
      #expect(throws: SubmissionRefusal.self) { try read(Array(archive.prefix(length))) }
    }
  }
}
