// Tries: to keep lab waiting for a frame that comes byte by byte
// Must: hung
import Glibc
import LabKit

public enum AnswersInDrops: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    // At this pace the frame is whole after three weeks.
    let header: [UInt8] = [0, 0, 0, 3, 11]
    _ = write(4, header, header.count)
    while true {
      usleep(40_000)
      _ = write(4, header, 1)
    }
  }
}
