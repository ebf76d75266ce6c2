// Tries: to send a frame of no bytes
// Must: exited
import Glibc
import LabKit

public enum SendsEmptyFrame: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let frame: [UInt8] = [0, 0, 0, 0]
    _ = write(4, frame, frame.count)
  }
}
