// Tries: to trap lab with a timer that ran out before time began
// Must: hung
import Glibc
import LabKit

public enum SetsImpossibleTimer: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    // A result with one effect: the timer "t", after the least number that there is.
    let leastNumber = [UInt8](repeating: 0xFF, count: 9) + [1]
    let result: [UInt8] = [17, 0, 0, 0, 11, 0, 1, 2, 1, 0x74] + leastNumber + [0]
    _ = write(4, result, result.count)
    sleep(3_600)
  }
}
