extension KeyValueModel {
  /// The value that is written, appended or read.
  public func value(of input: KeyValueInput, returning output: KeyValueOutput?) -> String? {
    switch input {
    case .put(_, let value), .append(_, let value), .compareAndSet(_, _, let value): value
    case .get: if case .value(let value) = output { value } else { nil }
    case .delete: nil
    }
  }

  /// The last put or delete if a read does not start from it, or else an append that the read lacks or has twice.
  public func write(contradictedBy output: KeyValueOutput, among writes: [KeyValueInput]) -> Int? {
    guard case .value(let result) = output else { return nil }
    let read = result ?? ""
    let values = writes.map { value(of: $0, returning: nil) ?? "" }
    let base = writes.lastIndex { if case .append = $0 { false } else { true } }
    let appends = writes.indices.dropFirst(base.map { $0 + 1 } ?? 0)
    if let base {
      let startsFromBase =
        read == values[base] || appends.contains { read.hasPrefix(values[base] + values[$0]) }
      if !startsFromBase { return base }
    }
    // One suffix can be part of another, so the correct value may have it more than once too.
    let correct = values[(base ?? 0)...].joined()
    return appends.first { read.ranges(of: values[$0]).count != correct.ranges(of: values[$0]).count }
  }
}
