// Tries: to keep lab waiting until it reads what it is sent
// Must: hung
import Glibc
import LabKit

public enum ReadsNothing: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    // More than a pipe holds.
    if context.id == 1 { return context.send(.blow(String(repeating: "x", count: 1 << 20)), to: 2) }
    // A whole result without effects, so that lab goes on.
    let result: [UInt8] = [4, 0, 0, 0, 11, 0, 0, 0]
    _ = write(4, result, result.count)
    sleep(3_600)
  }
}
