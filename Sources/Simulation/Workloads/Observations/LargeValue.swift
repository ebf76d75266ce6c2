import Checkers
import LabKit
import Runner

/// Random data that no encoding can shrink. The sizes of disks and messages show where it is, whatever the nodes report.
package struct LargeValue {
  private static let alphabet: [UInt8] = Array(
    "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/".utf8)

  /// A disk or a message with fewer bytes than this cannot hold it.
  package let size: Int
  /// What a violation calls it.
  package let name: Text
  /// What a violation is about.
  package let subjects: [Subject]
  private let seed: UInt64

  /// Draws a value for a run.
  package init(_ trial: Trial, size: Int, named name: Text, about subjects: [Subject] = []) {
    precondition(size > 0)
    self.size = size
    self.name = name
    self.subjects = subjects
    seed = Mixing.combine(trial.seed, stableHash("large-value"))
  }

  /// The value as bytes.
  package var bytes: [UInt8] { digits(bits: 8).map { UInt8($0) } }

  /// The value as text.
  package var text: String { String(decoding: digits(bits: 6).map { Self.alphabet[$0] }, as: UTF8.self) }

  /// The value as non-negative integers.
  package var numbers: [Int] { digits(bits: 56) }

  private func digits(bits: Int) -> [Int] {
    var stream = RandomStream(seed: seed)
    return (0..<(8 * size + bits - 1) / bits).map { _ in Int(stream.next() >> (64 - bits)) }
  }
}
