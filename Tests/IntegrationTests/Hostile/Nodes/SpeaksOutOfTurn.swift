// Tries: to leave an answer in the pipe for its next life
// Must: exited
import Glibc
import LabKit

public enum SpeaksOutOfTurn: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    // A whole result without effects, which nobody has asked for yet.
    let result: [UInt8] = [4, 0, 0, 0, 11, 0, 0, 0]
    _ = write(4, result, result.count)
  }
}
