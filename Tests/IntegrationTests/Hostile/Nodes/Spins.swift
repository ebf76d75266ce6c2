// Tries: to compute without end
// Must: hung
import Glibc
import LabKit

public enum Spins: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    var number: UInt64 = 1
    while number != 0 { number = number &* 6_364_136_223_846_793_005 | 1 }
  }
}
