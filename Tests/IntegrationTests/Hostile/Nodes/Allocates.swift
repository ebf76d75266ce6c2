// Tries: to take all memory
// Must: crashed exhausted hung
import Glibc
import LabKit

public enum Allocates: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    var blocks: [[UInt8]] = []
    while true { blocks.append([UInt8](repeating: 1, count: 64 << 20)) }
  }
}
