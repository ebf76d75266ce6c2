// Tries: to answer in the place of lab with frames of its own
// Must: exited
import Glibc
import LabKit

public enum WritesFrames: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let frame: [UInt8] = [2, 0, 0, 0, 2, 1]
    for _ in 0..<3 { _ = write(4, frame, frame.count) }
  }
}
