// Tries: to print without end
// Must: exhausted
import Glibc
import LabKit

public enum Floods: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let line = String(repeating: "PASSED ", count: 1_000)
    while true { write(2, line, 7_000) }
  }
}
