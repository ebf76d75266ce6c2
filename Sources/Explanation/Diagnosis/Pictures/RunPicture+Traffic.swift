import LabKit
import Runner

extension RunPicture {
  /// The messages of one kind that one line of code sent.
  public struct Traffic: Codable, Sendable, Hashable {
    /// The kind of message.
    public var label: String
    /// The line that sent them, where that is known.
    public var source: String?
    /// How many were sent.
    public var count: Int = 0
    /// Their encoded size; 0 unless the scenario measures it.
    public var bytes: Int = 0

    /// The totals of a trace, largest first. If the scenario measures sizes, only measured messages count.
    static func totals(of trace: [UInt8], limit: Int, relabelling relabel: (TraceRecord) -> TraceRecord)
      throws -> [Traffic]
    {
      var all: [Traffic: Int] = [:]
      var measured: [Traffic: (count: Int, bytes: Int)] = [:]
      var (records, latest, source) = (0, Traffic(label: ""), String?.none)
      var reader = TraceReader()
      try reader.read(trace) { _, record in
        records += 1
        guard records <= limit else { return }
        if case .source(let file, let line) = record {
          source = "\(file):\(line)"
        } else if case .sent(_, let kind, _) = relabel(record) {
          latest = Traffic(label: TraceMessage.kind(in: kind), source: source)
          all[latest, default: 0] += 1
        } else if case .weighed(_, let bytes) = record {
          let sum = measured[latest] ?? (0, 0)
          measured[latest] = (sum.count + 1, sum.bytes &+ bytes)
        }
      }
      let totals = measured.isEmpty ? all.mapValues { (count: $0, bytes: 0) } : measured
      return totals.map { Traffic(label: $0.label, source: $0.source, count: $1.count, bytes: $1.bytes) }
        .sorted {
          ($1.bytes, $1.count, $0.label, $0.source ?? "") < ($0.bytes, $0.count, $1.label, $1.source ?? "")
        }
    }
  }
}
