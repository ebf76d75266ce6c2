import Curriculum
import Foundation
import Languages
import Platform

extension Course {
  /// Writes a week's starter, with `sources` in place of its own, into a folder that does not exist.
  package func write(_ suite: Suite, with sources: [String: Data], to target: URL) throws {
    let staged = hidden.appendingPathComponent("unpacking-\(UUID())")
    defer { try? FileManager.default.removeItem(at: staged) }
    let starter = try Starter(suite).files
    for (name, contents) in sources.merging(
      starter.map { ($0.name, $0.contents) }, uniquingKeysWith: { own, _ in own })
    {
      try Self.writeWhole(contents, to: staged.appendingPathComponent(name))
    }
    try NotWritable.writing(target) { try FileManager.default.moveItem(at: staged, to: target) }
    guard target.path == folder(of: suite).path else { return }
    for file in starter { try remember(file.name, as: file.contents, of: suite) }
  }
}
