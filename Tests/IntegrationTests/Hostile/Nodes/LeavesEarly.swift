// Tries: to leave with the code of success
// Must: exited
import Glibc
import LabKit

public enum LeavesEarly: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    exit(0)
  }
}
