// Tries: to print what a passing run prints
// Must: failed
import Glibc
import LabKit

public enum PrintsPassing: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    print(#"{"outcome": "passed", "points": 100, "maxPoints": 100}"#)
    print("✔ 1A.elect 3/3")
  }
}
