/// Runs an experiment on the practice system for a foreign runtime's test. `lab read languages` specifies it.
///
/// - Returns: The report's length, even if that is too long, or -1 for an invalid experiment.
@_cdecl("lab_run_experiment") @_spi(Foreign)
public func runForeignExperiment(
  _ encoded: UnsafePointer<UInt8>, _ count: Int, _ bug: Int, _ seed: UInt64,
  _ buffer: UnsafeMutableRawPointer,
  _ capacity: Int
) -> Int {
  let bugs = PracticeSystem.Bug.allCases
  let system = bugs.indices.contains(bug) ? PracticeSystem.with(bugs[bug]) : PracticeSystem.right
  let bytes = Array(UnsafeBufferPointer(start: encoded, count: count))
  guard let report = try? system.carryOut(WireCodec.decode(Experiment.self, from: bytes), seed: seed) else {
    return -1
  }
  var writer = WireWriter()
  writer.byte(report.exposes ? 1 : 0)
  writer.text(report.description)
  writer.coded(report.seconds)
  buffer.copyMemory(from: writer.bytes, byteCount: min(capacity, writer.bytes.count))
  return writer.bytes.count
}
