import Archives
import Foundation
import Localization
import Submissions
import Testing

private typealias Entry = HandMadeArchive.TarEntry

@Suite("Tar archives")
struct TarReaderTests {
  private static let ordinary = Entry("week1/Sources/Raft/Raft.swift", "struct Raft {}")

  private func read(_ bytes: [UInt8]) throws -> SubmittedFiles {
    let folder = try TemporaryFolder()
    return try SubmissionReader().read(folder.write("a", bytes))
  }

  @Test("an archive of the tar program reads as its folder does, packed or not")
  func ordinary() throws {
    let folder = try TemporaryFolder()
    let long = String(repeating: "long/", count: 30) + "가나다 'x' $(y).swift"
    for (name, text) in [
      ("week1/Sources/Raft/Raft.swift", "a\n"), ("week1/\(long)", ""), ("week1/.build/x", "b"),
    ] {
      try folder.write("student/" + name, text)
    }
    try folder.write("student/week1/large", [UInt8](repeating: 65, count: 200_000))
    let expected = try SubmissionReader().read(folder.url.appendingPathComponent("student").path)
    #expect(expected.files.count == 3)
    #expect(expected.passedOver == [".build": 1])
    for (format, pack) in [("gnu", "-z"), ("pax", "-z"), ("ustar", "-z"), ("gnu", "-v"), ("pax", "-v")] {
      let archive = folder.url.appendingPathComponent("\(format)\(pack)").path
      let tar = try Process.run(
        URL(fileURLWithPath: "/usr/bin/env"),
        arguments: [
          "tar", "-C", folder.url.path + "/student", "--format=\(format)", pack, "-cf", archive, ".",
        ])
      tar.waitUntilExit()
      #expect(tar.terminationStatus == 0)
      let read = try SubmissionReader().read(archive)
      #expect(read.files == expected.files)
      #expect(read.passedOver == [".build": 2])
    }
  }

  @Test(
    "a name that leads out or could do harm is refused, and the name is told without what could steer a terminal",
    arguments: [
      ("../evil.swift", "../evil.swift"), ("week1/../../evil", "week1/../../evil"),
      ("/etc/passwd", "/etc/passwd"),
      ("//etc/passwd", "//etc/passwd"), ("C:/evil", "C:/evil"), ("a\\..\\..\\evil", "a\\..\\..\\evil"),
      (".build/../../evil", ".build/../../evil"), ("a\u{1B}[2Jb", "a\u{FFFD}[2Jb"), ("a\nb", "a\u{FFFD}b"),
      ("a\u{202E}tfiws.b", "a\u{FFFD}tfiws.b"), ("", ""),
    ])
  func unsafeName(name: String, shown: String) throws {
    let archive = HandMadeArchive.tar([Self.ordinary, Entry(name, "evil")])
    #expect {
      try read(archive)
    } throws: { error in
      if case SubmissionRefusal.unsafeName(shown, _) = error { true } else { false }
    }
  }

  @Test(
    "names that are one file on some systems are refused",
    arguments: [
      ("a/Raft.swift", "a/Raft.swift"), ("a/Raft.swift", "a/RAFT.swift"), ("a/b", "A/c.swift"),
      ("é", "e\u{301}"),
      ("a/./b", "a//b"), ("a", "a/b"), ("a/b", "a"), ("Sources/straße", "Sources/STRASSE"),
    ])
  func sameName(first: String, second: String) throws {
    #expect {
      try read(HandMadeArchive.tar([Entry(first, "1"), Entry(second, "2")]))
    } throws: { error in
      if case SubmissionRefusal.sameName = error { true } else { false }
    }
  }

  @Test("a name that is no UTF-8 is kept in letters that do no harm; an overlong slash is no slash")
  func otherEncodings() throws {
    var korean = Entry("", "1")
    korean.name = [0xB1, 0xE6] + Array("/Sources".utf8)
    var overlong = Entry("", "2")
    overlong.name = [UInt8(ascii: "a"), 0xC0, 0xAF, 0xC0, 0xAE, 0xC0, 0xAE, 0xC0, 0xAF]
    let read = try read(HandMadeArchive.tar([korean, overlong]))
    #expect(read.files.keys.sorted() == ["%B1%E6/Sources", "a%C0%AF%C0%AE%C0%AE%C0%AF"])
  }

  @Test("a name too long for a disk is refused, by any of tar's ways to write one")
  func overlongName() throws {
    let name = String(repeating: "n", count: 5_000)
    let pax = "5013 path=" + name.dropLast(10) + "\n"
    for header in [Entry("././@LongLink", type: "L", name), Entry("pax", type: "x", "5001 path=\(pax)")] {
      #expect(throws: SubmissionRefusal.self) {
        try read(HandMadeArchive.tar([header, Entry("short", "x")]))
      }
    }
    let endless = Entry("././@LongLink", type: "L", toldSize: 1 << 30)
    #expect(throws: SubmissionRefusal.damaged("a name in it has 1,073,741,824 bytes")) {
      try read(HandMadeArchive.tar([endless]))
    }
  }

  @Test(
    "links and devices are noted and neither followed nor made",
    arguments: [
      ("1" as Character, EntryKind.hardLink), ("2", .symbolicLink), ("3", .device), ("4", .device),
      ("6", .pipe),
      ("9", .other),
    ])
  func irregular(type: Character, kind: EntryKind) throws {
    let read = try read(HandMadeArchive.tar([Entry("a", type: type, link: "/etc/passwd"), Self.ordinary]))
    #expect(read.irregular == ["a": kind])
    #expect(read.files.keys.sorted() == ["week1/Sources/Raft/Raft.swift"])
  }

  @Test("a file through a link is refused")
  func throughLink() throws {
    let entries = [Entry("out", type: "2", link: "/tmp"), Entry("out/evil.swift", "evil")]
    #expect(throws: SubmissionRefusal.sameName("out", "out")) { try read(HandMadeArchive.tar(entries)) }
  }

  @Test(
    "a truncated archive is refused, wherever it ends", arguments: [1, 511, 512, 700, 1_023, 1_024, 1_536])
  func truncated(length: Int) throws {
    let archive = HandMadeArchive.tar([Self.ordinary, Entry("b", "bb")])
    #expect(throws: SubmissionRefusal.self) { try read(Array(archive.prefix(length))) }
    let packed = Array(Zlib.compress(archive, as: .gzip))
    #expect(throws: SubmissionRefusal.damaged("it is truncated")) { try read(packed.dropLast(5)) }
  }

  @Test("a wrong checksum is refused, tar's and gzip's")
  func checksums() throws {
    var archive = HandMadeArchive.tar([Self.ordinary])
    let packed = Array(Zlib.compress(archive, as: .gzip))
    archive[0] ^= 1
    #expect(throws: SubmissionRefusal.damaged("a checksum in it is wrong")) { try read(archive) }
    var wrong = packed
    wrong[wrong.count - 6] ^= 1
    #expect(throws: SubmissionRefusal.damaged("its compressed data or checksum is corrupt")) {
      try read(wrong)
    }
  }

  @Test("a size that says more than there is, or more than is taken, is refused before anything is read")
  func sizes() throws {
    #expect(throws: SubmissionRefusal.tooLarge(most: 20_000_000)) {
      try read(HandMadeArchive.tar([Entry("a", "x", toldSize: 8_000_000_000)]))
    }
    #expect(throws: SubmissionRefusal.damaged("it is truncated")) {
      try read(HandMadeArchive.tar([Entry("a", "x", toldSize: 10_000)]))
    }
  }

  @Test("100,000 empty files are refused at the first that is too many")
  func manyFiles() throws {
    let folder = try TemporaryFolder()
    let entries = (0..<100_000).flatMap { Entry("f\($0)").bytes }
    let path = try folder.write("many", entries + HandMadeArchive.tarEnd)
    #expect(throws: SubmissionRefusal.tooManyFiles(most: 1_000)) { try SubmissionReader().read(path) }
    let hidden = (0..<100_000).flatMap { Entry(".build/f\($0)").bytes }
    let other = try folder.write("hidden", hidden + HandMadeArchive.tarEnd)
    #expect(throws: SubmissionRefusal.tooManyEntries(most: 50_000)) { try SubmissionReader().read(other) }
  }
}
