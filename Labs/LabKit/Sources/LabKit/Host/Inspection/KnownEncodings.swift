/// The values behind opaque bytes, in an inspected run. The bytes cannot carry a type, because that would change the run.
enum KnownEncodings {
  private static let maxBytes: Int = 8 << 20

  // Only an inspected program uses these, and it has one thread.
  nonisolated(unsafe) private static var values: [[UInt8]: Any] = [:]
  nonisolated(unsafe) private static var byteCount: Int = 0

  static func remember<Value>(_ value: Value, encodedAs bytes: [UInt8]) {
    guard Inspector.firstHandler != nil else { return }
    // Reports show the end of a run, so the older values are dropped.
    if byteCount > maxBytes { (values, byteCount) = ([:], 0) }
    if values.updateValue(value, forKey: bytes) == nil { byteCount += bytes.count }
  }

  /// The value that this process last encoded as these bytes.
  static func value(encodedAs bytes: [UInt8]) -> Any? { Inspector.firstHandler == nil ? nil : values[bytes] }
}
