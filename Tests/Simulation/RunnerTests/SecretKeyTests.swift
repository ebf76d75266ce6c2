import Runner
import Testing

struct SecretKeyTests {
  /// The vectors that the authors of SipHash publish: the key is 0, 1, … 15, the text 0, 1, 2, …
  @Test(arguments: [(0, 0x726f_db47_dd0e_0e31), (1, 0x93f5_f579_9a93_2462), (2, 0x3f2a_cc7f_57c2_9bdb)])
  func `Numbers are those of SipHash-2-4`(words: Int, expected: UInt64) throws {
    let key = try #require(SecretKey(bytes: Array(0..<16)))
    let text = (0..<words).map { word in
      (0..<8).reversed().reduce(UInt64(0)) { $0 << 8 | UInt64(word * 8 + $1) }
    }
    #expect(key.number(for: text) == expected)
  }

  @Test func `A key has sixteen bytes`() { #expect(SecretKey(bytes: Array(0..<15)) == nil) }
}
