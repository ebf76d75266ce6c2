// Tries: to keep lab waiting for the rest of a frame
// Must: hung
import Glibc
import LabKit

public enum NeverFinishesFrame: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let header: [UInt8] = [0, 0, 0, 3, 11]
    _ = write(4, header, header.count)
    sleep(3_600)
  }
}
