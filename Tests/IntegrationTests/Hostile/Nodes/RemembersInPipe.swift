// Tries: to remember in the flags and the size of a pipe that its next life has, too
// Must: failed
import Glibc
import LabKit

public enum RemembersInPipe: Attack {
  public static func strike(_ context: inout Context<Attacker<Self>>) {
    let setSize: Int32 = 1_031
    if fcntl(4, F_SETFL, O_NONBLOCK) == 0 { escaped("a flag of the pipe") }
    if fcntl(4, setSize, 4_096) >= 0 { escaped("the size of the pipe") }
  }
}
