import Archives
import Foundation
import Submissions

/// Archives that were changed at random, one after the other; the same ones for the same seed.
struct ArchiveMutations {
  private let originals: [[UInt8]]
  private var random: SeededGenerator
  private var count = 0

  init(seed: UInt64, originals: [[UInt8]]) {
    random = SeededGenerator(seed: seed)
    self.originals = originals
  }

  init(seed: UInt64) {
    let text = String(repeating: "struct Raft {}\n", count: 300)
    let names = (0..<5).map { "week1/Sources/Raft/\($0).swift" }
    let pax = HandMadeArchive.TarEntry("x", type: "x", "22 path=week1/a.swift\n")
    let tar = HandMadeArchive.tar([pax] + names.map { HandMadeArchive.TarEntry($0, text) })
    let entries = names.map { ZipEntry($0, text) }
    let inner = HandMadeArchive.zip(entries)
    // A tar archive has no checksum over its content, so changes reach the archive inside.
    var wrapper = HandMadeArchive.TarEntry("week1-submission.zip")
    wrapper.content = inner
    self.init(
      seed: seed,
      originals: [
        tar, inner, Array(Zlib.compress(tar, as: .gzip)), HandMadeArchive.zip(entries, isZip64: true),
        HandMadeArchive.tar([wrapper]),
        inner + [UInt8](repeating: 0, count: 300),
        HandMadeArchive.zip(["/", "week1/Icon\r", "a.md", "A.md"].map { ZipEntry($0) } + entries),
      ])
  }

  mutating func next() -> [UInt8] {
    count += 1
    var bytes = originals[count % originals.count]
    for _ in 0..<Int.random(in: 1...8, using: &random) {
      let place = Int.random(in: bytes.indices, using: &random)
      let length = Int.random(in: 1...600, using: &random)
      // Where bytes go or come, little after them is understood.
      switch Int.random(in: 0..<(count % 4 < 2 ? 3 : 5), using: &random) {
      case 0: bytes[place] = UInt8.random(in: 0...255, using: &random)
      case 1: bytes[place] = [0, 0x7F, 0x80, 0xFF][length % 4]
      case 2: bytes[place] ^= 1 << UInt8(length % 8)
      case 3 where bytes.count > length: bytes.removeSubrange(place..<min(bytes.count, place + length))
      default: bytes.insert(contentsOf: Array(bytes[place...].prefix(length)), at: place / 2)
      }
    }
    // Most changes break a checksum at once; where it is mended, they get further.
    if count % 2 == 0 { Self.mendTarChecksums(&bytes) }
    return bytes
  }

  private static func mendTarChecksums(_ bytes: inout [UInt8]) {
    for start in stride(from: 0, to: bytes.count - 511, by: 512)
    where bytes[start + 257..<start + 262].elementsEqual("ustar".utf8) {
      for place in start + 148..<start + 156 { bytes[place] = UInt8(ascii: " ") }
      let sum = bytes[start..<start + 512].reduce(0) { $0 + Int($1) }
      for (offset, byte) in String(sum, radix: 8).utf8.enumerated() { bytes[start + 148 + offset] = byte }
    }
  }
}

/// SplitMix64, so that a failure comes again.
struct SeededGenerator: RandomNumberGenerator {
  private var state: UInt64
  init(seed: UInt64) { state = seed }

  mutating func next() -> UInt64 {
    state &+= 0x9E37_79B9_7F4A_7C15
    var mixed = state
    mixed = (mixed ^ (mixed >> 30)) &* 0xBF58_476D_1CE4_E5B9
    mixed = (mixed ^ (mixed >> 27)) &* 0x94D0_49BB_1331_11EB
    return mixed ^ (mixed >> 31)
  }
}
