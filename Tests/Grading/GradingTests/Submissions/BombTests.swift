import Archives
import Foundation
import Glibc
import Platform
import Submissions
import Testing
import Weeks

@Suite(
  "Bombs and broken archives",
  // Swift Testing waits for any child, so another suite's child that has ended would hide an exit test's process.
  .enabled(if: getenv("LAB_SUITE_PER_PROCESS") != nil, "needs its own process: use Tests/run"))
struct BombTests {
  /// The most memory that this process has had, in bytes. The tests that ask have a process of their own.
  private static func peakBytes() throws -> Int {
    let status = try String(contentsOfFile: "/proc/self/status", encoding: .utf8)
    let line = try #require(status.split(separator: "\n").first { $0.hasPrefix("VmHWM:") })
    return try #require(Int(line.filter(\.isNumber))) * 1_024
  }

  @Test("10 GB of zeros are refused in no time and take no memory")
  func zeros() async {
    await #expect(processExitsWith: .success) {
      let folder = try TemporaryFolder()
      // The header of a file of 10 GB, in a folder that is passed over, so that its size alone refuses nothing.
      let header = HandMadeArchive.TarEntry(".build/zeros", toldSize: 8_589_934_591).bytes
      // A gzip file may be several, one after the other.
      let zeros = Zlib.compress([UInt8](repeating: 0, count: 10_000_000), as: .gzip)
      let path = try folder.write(
        "bomb.tar.gz", Zlib.compress(header, as: .gzip) + (0..<1_000).flatMap { _ in zeros })
      let before = try BombTests.peakBytes()
      let start = ProcessorTime.seconds()
      #expect(refusal(of: path) == .compressedTooMuch(most: 100))
      #expect(ProcessorTime.seconds() - start < 1)
      #expect(try BombTests.peakBytes() - before < 10_000_000)
    }
  }

  @Test("an archive in an archive is a file like any other")
  func nested() throws {
    let folder = try TemporaryFolder()
    let inner = HandMadeArchive.zip([ZipEntry("../evil", "x")])
    let outer = HandMadeArchive.zip([ZipEntry("inner.zip").with { $0.content = inner }])
    let read = try SubmissionReader().read(folder.write("a.zip", outer))
    #expect(read.files == ["inner.zip": Data(inner)])
  }

  @Test("changed at random, an archive is read or refused, in bounded time and memory")
  func mutations() async {
    await #expect(processExitsWith: .success) {
      var mutations = ArchiveMutations(seed: 1)
      let folder = try TemporaryFolder()
      let before = try BombTests.peakBytes()
      let start = ProcessorTime.seconds()
      var (read, refused) = (0, 0)
      let opener = SubmissionOpener(for: Suites.week1, isSandboxed: false)
      for _ in 0..<7_000 {
        let path = try folder.write("a", mutations.next())
        let isRefused = (try? opener.sources(at: path)) == nil
        if isRefused { refused += 1 } else { read += 1 }
      }
      #expect(read > 50 && refused > 50)
      #expect(ProcessorTime.seconds() - start < 60)
      #expect(try BombTests.peakBytes() - before < 50_000_000)
    }
  }
}
