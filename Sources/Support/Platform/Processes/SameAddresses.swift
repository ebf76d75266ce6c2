import LinuxCalls

/// The same addresses for all processes of one program, where the system would draw others for each.
///
/// A processor remembers code by its address. Nodes that take turns on it are a seventh faster if each finds there what
/// the one before has left. Runs that look for non-determinism do without: a node that goes by an address is found so.
public enum SameAddresses {
  /// Whether the system allows it. Containers often do not.
  public static var areAllowed: Bool {
    let before = lab_fix_addresses()
    lab_restore_addresses(before)
    return before >= 0
  }

  /// Runs `body`. If that `isWanted` and allowed, the programs that it starts on this thread get the same addresses.
  public static func give<Result>(if isWanted: Bool = true, _ body: () throws -> Result) rethrows -> Result {
    guard isWanted else { return try body() }
    let before = lab_fix_addresses()
    defer { lab_restore_addresses(before) }
    return try body()
  }
}
