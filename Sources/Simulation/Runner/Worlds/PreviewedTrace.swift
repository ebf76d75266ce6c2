import LabKit
import Localization

/// The records that a program has previewed since its last batch. Checkers never see them, so they cannot change a verdict.
struct PreviewedTrace {
  static let frameTag: UInt8 = 33
  /// A batch is one frame, which cannot be longer.
  private static let maxBytes: Int = 64 << 20

  /// They end with the event that is being handled.
  private(set) var records: [UInt8] = []
  /// The handler that began last.
  private(set) var handler: (node: Int, call: Int)?

  mutating func add(frame: ArraySlice<UInt8>) throws {
    var reader = WireReader(frame)
    _ = try reader.byte()
    handler = (try reader.integer(), try reader.integer())
    records += try reader.raw()
    guard records.count > Self.maxBytes else { return }
    throw ProgramTrouble(outcome: .exited, message: "the program's reply is not a batch of events")
  }

  /// Forgets the records, because a batch has repeated them.
  mutating func removeRecords() { records.removeAll(keepingCapacity: true) }
}
